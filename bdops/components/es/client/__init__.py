"""The HTTP client for Elasticsearch and OpenSearch, and its error mapping."""
