description: 'The check reports ok: no node is overloaded compared with similar nodes.'
source: https://github.com/freelawproject/courtlistener/issues/3366
state: healthy
changes:
  servers:
    0: {load: 0.09}
    1: {load: 0.01}
    2: {load: 0.01}
  indices: []
checks:
  ES_HOT_SPOT:
    severity: ok
    objects: []
    causes: []
