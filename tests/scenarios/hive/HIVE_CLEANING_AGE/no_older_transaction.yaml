description: Compacted files stay although no open transaction is older than the compaction.
state: healthy
changes:
  compactions:
  - {table: shop.t, state: ready for cleaning, queued_at: '2026-12-23T03:26:16.890572Z'}
checks:
  HIVE_CLEANING_AGE:
    severity: warning
    objects: [shop.t]
    causes: [hive.cleaner.no_older_transaction]
