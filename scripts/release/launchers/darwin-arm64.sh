#!/bin/sh
# Opens the page of conun-worker in the browser. Finder runs this in a window of Terminal, which stays after a failure.
cd "$(dirname "$0")" || exit 1

# Whoever let this file run has agreed to the program beside it, which macOS would hold back once more.
xattr -d com.apple.quarantine conun 2>/dev/null
# Apple's processors run nothing that is not signed, by whomever.
codesign --verify conun 2>/dev/null || codesign --force --sign - conun || exit 1

echo "곧 브라우저에 페이지가 열립니다. 페이지를 쓰는 동안 이 창을 닫지 마세요."
echo "A page opens in your browser. Leave this window open while you use it."
exec ./conun-worker page --open
