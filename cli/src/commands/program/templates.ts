/** A program that prints the mean of the numbers that it reads, one a line. */
export interface Template {
  /** Its files by name. */
  readonly files: Readonly<Record<string, string>>;
  /** Command that compiles it; scripts have none. */
  readonly build?: string;
  /** What to post. */
  readonly program: string;
}

const C = `#include <stdio.h>

int main(void) {
  double number, sum = 0;
  int count = 0;
  for (; scanf("%lf", &number) == 1; count++) sum += number;
  printf("%g\\n", sum / count);
}
`;

const RUST = `use std::io::{self, BufRead};

fn main() {
    let numbers: Vec<f64> = io::stdin().lock().lines().map(|line| line.unwrap().trim().parse().unwrap()).collect();
    println!("{}", numbers.iter().sum::<f64>() / numbers.len() as f64);
}
`;

const GO = `package main

import (
	"bufio"
	"fmt"
	"os"
	"strconv"
)

func main() {
	sum, count := 0.0, 0
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); count++ {
		number, err := strconv.ParseFloat(lines.Text(), 64)
		if err != nil {
			panic(err)
		}
		sum += number
	}
	fmt.Println(sum / float64(count))
}
`;

const ZIG = `// C's input and output: those of Zig change from one version to the next.
extern fn scanf(format: [*:0]const u8, ...) c_int;
extern fn printf(format: [*:0]const u8, ...) c_int;

pub fn main() void {
    var number: f64 = 0;
    var sum: f64 = 0;
    var count: f64 = 0;
    while (scanf("%lf", &number) == 1) : (count += 1) sum += number;
    _ = printf("%g\\n", sum / count);
}
`;

const JAVASCRIPT = `import { readFileSync } from "node:fs";

const numbers = readFileSync("/dev/stdin", "utf8").trim().split("\\n").map(Number);
console.log(numbers.reduce((sum, number) => sum + number, 0) / numbers.length);
`;

const TYPESCRIPT = `import { readFileSync } from "node:fs";

const numbers: number[] = readFileSync("/dev/stdin", "utf8").trim().split("\\n").map(Number);
console.log(numbers.reduce((sum, number) => sum + number, 0) / numbers.length);
`;

const PYTHON = `import sys

numbers = [float(line) for line in sys.stdin]
print(f"{sum(numbers) / len(numbers):g}")
`;

const RUBY = `numbers = $stdin.each_line.map(&:to_f)
puts format("%g", numbers.sum / numbers.size)
`;

const CARGO = `[package]
name = "mean"
version = "0.1.0"
edition = "2024"
rust-version = "1.100"

[profile.release]
panic = "abort"
`;

export const TEMPLATES = {
  c: { files: { "mean.c": C }, program: "mean.c" },
  rust: {
    files: { "Cargo.toml": CARGO, "src/main.rs": RUST },
    build: "cargo build --release --target wasm32-wasip1",
    program: "target/wasm32-wasip1/release/mean.wasm",
  },
  go: {
    files: { "go.mod": "module mean\n\ngo 1.27\n", "main.go": GO },
    build: "GOOS=wasip1 GOARCH=wasm go build -o mean.wasm",
    program: "mean.wasm",
  },
  zig: {
    files: { "mean.zig": ZIG },
    build: "zig build-exe mean.zig -target wasm32-wasi -lc -O ReleaseFast",
    program: "mean.wasm",
  },
  ts: { files: { "mean.ts": TYPESCRIPT }, program: "mean.ts" },
  js: { files: { "mean.js": JAVASCRIPT }, program: "mean.js" },
  python: { files: { "mean.py": PYTHON }, program: "mean.py" },
  ruby: { files: { "mean.rb": RUBY }, program: "mean.rb" },
} as const satisfies Readonly<Record<string, Template>>;

/** Inputs of two tasks, and what the first one gives. */
export const SAMPLES: Readonly<Record<string, string>> = {
  "inputs/1.txt": "1\n2\n6\n",
  "inputs/2.txt": "10\n20\n",
  "expected.txt": "3\n",
};
