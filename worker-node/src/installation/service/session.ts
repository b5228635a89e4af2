import { SYSTEM } from "./systemd-unit.ts";

/**
 * A script that gives the system worker's account the systemd session that rootless containers need (`add`), or takes
 * it away (`remove`). `service install --system` and the Debian package both run it.
 */
export const SESSION_SCRIPT: string = `#!/bin/sh
set -eu
umask 022
uid=$(id -u ${SYSTEM.user})
units=/etc/systemd/system
linger=/var/lib/systemd/linger
if [ "$1" = remove ]; then
  for unit in conun-worker.service "user@$uid.service" "user-$uid.slice"; do
    rm -f "$units/$unit.d/conun.conf"
    rmdir "$units/$unit.d" 2> /dev/null || true
  done
  if [ -d /run/systemd/system ]; then
    loginctl disable-linger ${SYSTEM.user} || true
    systemctl daemon-reload
    systemctl stop "user@$uid.service"
  fi
  rm -f "$linger/${SYSTEM.user}"
  exit
fi
extend() {
  mkdir -p "$units/$1.d"
  cat > "$units/$1.d/conun.conf"
}
extend conun-worker.service << END
[Unit]
# Containers run in this session, so it must outlive the worker.
Wants=user@$uid.service
After=user@$uid.service
PartOf=user@$uid.service
END
extend "user@$uid.service" << END
[Service]
Delegate=cpu memory pids
END
extend "user-$uid.slice" << END
[Slice]
CPUWeight=1
IOWeight=1
END
mkdir -p "$linger"
touch "$linger/${SYSTEM.user}"
if [ -d /run/systemd/system ]; then
  systemctl daemon-reload
  # Without a login manager, the worker still runs WebAssembly jobs.
  if loginctl enable-linger ${SYSTEM.user}; then systemctl start "user@$uid.service" || true; fi
fi
`;
