"""Evening out nodes: why Elasticsearch leaves them uneven, what evens them out, and whether it stays."""
