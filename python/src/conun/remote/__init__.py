"""What runs in tasks, on other versions of Python. Each task pays for compiling what it imports: keep files small."""
