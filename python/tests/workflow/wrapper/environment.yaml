dependencies:
  - python
