;; Fills 8 MiB with numbers, reads all of them in another order, and writes three sums: of integers, and of both kinds of floats.
(module
  (import "wasi_snapshot_preview1" "fd_write" (func $fd_write (param i32 i32 i32 i32) (result i32)))
  (memory (export "memory") 128)
  (func (export "_start")
    (local $i i32) (local $word i64) (local $integers i64) (local $doubles f64) (local $singles f32)
    (loop $fill
      (local.set $word (i64.add (i64.mul (local.get $word) (i64.const 6364136223846793005)) (i64.const 1)))
      (i64.store (i32.shl (local.get $i) (i32.const 3)) (local.get $word))
      (br_if $fill (local.tee $i (i32.and (i32.add (local.get $i) (i32.const 1)) (i32.const 0xfffff)))))
    (loop $read
      (local.set $word
        (i64.load (i32.shl (i32.and (i32.mul (local.get $i) (i32.const 1021)) (i32.const 0xfffff)) (i32.const 3))))
      (local.set $integers
        (i64.add
          (i64.xor (i64.rotl (local.get $integers) (i64.const 7)) (local.get $word))
          (i64.rem_u (local.get $word) (i64.extend_i32_u (i32.add (local.get $i) (i32.const 3))))))
      (local.set $doubles
        (f64.add
          (local.get $doubles)
          (f64.div (f64.sqrt (f64.convert_i32_u (i32.wrap_i64 (local.get $word)))) (f64.const 3))))
      (local.set $singles
        (f32.add (local.get $singles) (f32.mul (f32.convert_i32_u (local.get $i)) (f32.const 0.75))))
      (br_if $read (local.tee $i (i32.and (i32.add (local.get $i) (i32.const 1)) (i32.const 0xfffff)))))
    (i64.store (i32.const 16) (local.get $integers))
    (f64.store (i32.const 24) (local.get $doubles))
    (f32.store (i32.const 32) (local.get $singles))
    (i32.store (i32.const 0) (i32.const 16))
    (i32.store (i32.const 4) (i32.const 20))
    (drop (call $fd_write (i32.const 1) (i32.const 0) (i32.const 1) (i32.const 8)))))
