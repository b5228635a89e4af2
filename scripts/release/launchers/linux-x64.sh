#!/bin/sh
# Opens the page of conun-worker in the browser.
cd "$(dirname "$0")" || exit 1

# Some file managers give a script no window: nobody would see a failure, or could end it.
if [ ! -t 1 ] && [ -n "$DISPLAY$WAYLAND_DISPLAY" ] && [ "$1" != --here ]; then
  for terminal in "x-terminal-emulator -e" "gnome-terminal --" "ptyxis --" "konsole -e" "xfce4-terminal -x" "xterm -e"; do
    command -v "${terminal% *}" >/dev/null && exec $terminal sh "$PWD/$(basename "$0")" --here
  done
fi

echo "곧 브라우저에 페이지가 열립니다. 페이지를 쓰는 동안 이 창을 닫지 마세요."
echo "A page opens in your browser. Leave this window open while you use it."
./conun-worker page --open && exit
code=$?
if [ -t 0 ]; then
  echo "Enter를 누르면 닫힙니다. Enter closes this window."
  read -r _
fi
exit $code
