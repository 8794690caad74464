"""Runs a command under the restrictions of a systemd unit, on a machine where systemd does not run.

    unshare --mount /usr/bin/python3 systemd-sandbox.py UNIT STATE_DIRECTORY COMMAND...

Applies ProtectSystem, PrivateTmp, ProtectProc, ProcSubset, UMask, RestrictAddressFamilies and SystemCallFilter as systemd.exec(5) describes
them. The command keeps the user id, so that it can read a checkout anywhere, but has no capabilities. Needs root.
"""

import errno
import os
import socket
import subprocess
import sys

import seccomp

unit, state_directory, *command = sys.argv[1:]
settings: dict[str, list[str]] = {}
with open(unit) as lines:
    for line in lines:
        name, _, value = line.strip().partition("=")
        settings.setdefault(name, []).append(value)


def system_calls(names: list[str]) -> set[str]:
    """Expands groups such as @system-service."""
    calls = {name for name in names if not name.startswith("@")}
    for group in set(names) - calls:
        listing = subprocess.check_output(["systemd-analyze", "syscall-filter", group], text=True)
        calls |= system_calls([line.strip() for line in listing.splitlines()[1:] if line.strip() and "#" not in line])
    return calls


def mount(*parameters: str) -> None:
    subprocess.check_call(["mount", *parameters])


allowed = system_calls(["@default"])
for value in settings["SystemCallFilter"]:
    calls = system_calls(value.lstrip("~").split())
    allowed = allowed - calls if value.startswith("~") else allowed | calls

mount("--bind", state_directory, state_directory)
mount("-t", "proc", "-o", f"hidepid={settings['ProtectProc'][0]},subset={settings['ProcSubset'][0]}", "proc", "/proc")
assert settings["ProtectSystem"] == ["strict"]
mount("-o", "remount,bind,ro", "/")
os.umask(int(settings["UMask"][0], 8))
# Stands in for PrivateTmp: a new /tmp would hide the files of the test.
os.environ["TMPDIR"] = state_directory

families = seccomp.SyscallFilter(seccomp.ALLOW)
for family in set(range(64)) - {getattr(socket, name) for name in settings["RestrictAddressFamilies"][0].split()}:
    families.add_rule(seccomp.ERRNO(errno.EAFNOSUPPORT), "socket", seccomp.Arg(0, seccomp.EQ, family))

calls = seccomp.SyscallFilter(seccomp.ERRNO(getattr(errno, settings["SystemCallErrorNumber"][0])))
# setpriv needs capset to give up its capabilities. Without any, the call can do nothing.
for name in allowed | {"capset"}:
    # systemd also lists the calls of other architectures.
    if seccomp.resolve_syscall(seccomp.Arch.NATIVE, name) >= 0:
        calls.add_rule(seccomp.ALLOW, name)

families.load()
calls.load()
os.execvp("setpriv", ["setpriv", "--bounding-set=-all", "--inh-caps=-all", "--no-new-privs", *command])
