"""Programs that tests write themselves."""

import subprocess


def write_program(path, content):
    """Another process writes the file. If this one did, a child that another thread forks would have the
    file open for a moment, and the kernel would refuse to run it."""
    subprocess.run(["sh", "-c", 'cat >"$0" && chmod 755 "$0"', path], input=content, check=True)
    return str(path)
