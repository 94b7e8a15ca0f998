# The tools for development and CI, on the oldest supported Python.
name: trivet-client
channels: [conda-forge]
dependencies:
  - python=3.10
  - urllib3=2
  - aiohttp=3.14
  - fastapi-core=0.136
  - uvicorn=0.52
  - pip
  - python-build
  - hatchling=1
  - pytest=9
  - mypy=1.20
  - ruff=0.16
  - pyright=1.1
  # Pyright and the tests of the TypeScript client run on Node.
  - nodejs=26
