import { LOCK_HOLDER, LOCK_REASONS } from "../../sleep/linux/logind.ts";
import { SYSTEM } from "./systemd-unit.ts";

/**
 * A script that gives the system worker's account the systemd session that rootless containers need, a low priority,
 * and the means to handle sleep (`add`), or takes them away (`remove`). `service install --system` and the Debian
 * package both run it.
 */
export const SESSION_SCRIPT: string = `#!/bin/sh
set -eu
umask 022
uid=$(id -u ${SYSTEM.user})
units=/etc/systemd/system
linger=/var/lib/systemd/linger
rule=/etc/polkit-1/rules.d/50-conun.rules
hook=/etc/NetworkManager/dispatcher.d/pre-down.d/conun
if [ "$1" = remove ]; then
  rm -f "$rule" "$hook"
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

[Service]
# A weight counts only within a slice. This one yields to the other users' slices, and holds the containers too,
# which must not starve the worker.
Slice=user-$uid.slice
CPUWeight=100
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
if [ -d "\${rule%/*}" ]; then
  cat > "$rule" << END
// The CONUN worker keeps the machine awake while it computes. polkit allows that only to local logins by default.
polkit.addRule(function (action, subject) {
  if (action.id == "org.freedesktop.login1.inhibit-block-sleep" && subject.user == "${SYSTEM.user}") return polkit.Result.YES;
});
END
fi
if [ -d "\${hook%/*}" ]; then
  cat > "$hook" << 'END'
#!/bin/sh
# NetworkManager disconnects as soon as a suspend is announced. This makes it wait until the CONUN worker has given
# its tasks up, which takes no longer than logind's InhibitDelayMaxSec.
logind() { busctl "$1" org.freedesktop.login1 /org/freedesktop/login1 org.freedesktop.login1.Manager "$2"; }
while logind get-property PreparingForSleep | grep -q true &&
  logind call ListInhibitors | grep -qF '"${LOCK_HOLDER}" "${LOCK_REASONS.delay}"'; do
  sleep 0.2
done
END
  chmod 755 "$hook"
fi
mkdir -p "$linger"
touch "$linger/${SYSTEM.user}"
if [ -d /run/systemd/system ]; then
  systemctl daemon-reload
  # Without a login manager, the worker still runs WebAssembly jobs.
  if loginctl enable-linger ${SYSTEM.user}; then systemctl start "user@$uid.service" || true; fi
fi
`;
