;; The runtime of a resumable program: writes and reads checkpoints (docs/design/formats.md, section 14), and stands between
;; the WASI shim and the host words. `runtime.ts` appends it to the program, and it is metered like the program's own code.
;; After a change run: node vm/scripts/generate.ts
(module
  (import "env" "memory" (memory 0))
  (import "conun" "input_word" (func $input_word (param $index i32) (result i64)))
  (import "conun" "output_word" (func $output_word (param $word i64) (param $bytes i32) (result i32)))
  (import "machine" "exit" (func $exit (param $code i32)))
  (import "machine" "trap" (func $trap (param $reason i32)))

  ;; Written for each program.
  (import "program" "start" (func $start))
  (import "program" "main" (func $main))
  (import "program" "resume_frame" (func $resume_frame (param $function i32)))
  (import "program" "save_slots" (func $save_slots (param $narrow i32) (param $wide i32)))
  (import "program" "load_slots" (func $load_slots (param $narrow i32) (param $wide i32)))
  (import "program" "save_globals" (func $save_globals))
  (import "program" "load_globals" (func $load_globals))

  (import "constant" "seed0" (global $seed0 i64))
  (import "constant" "seed1" (global $seed1 i64))
  (import "constant" "seed2" (global $seed2 i64))
  (import "constant" "seed3" (global $seed3 i64))
  (import "constant" "magic" (global $magic i64))
  (import "constant" "fingerprint" (global $fingerprint i64))
  (import "constant" "resuming" (global $resuming i64))
  (import "constant" "maxBytes" (global $max_bytes i64))
  (import "constant" "baseReserve" (global $base_reserve i64))
  (import "constant" "reservePerByte" (global $reserve_per_byte i64))
  (import "constant" "runSteps" (global $run_steps i64))
  (import "constant" "pageSteps" (global $page_steps i64))
  (import "constant" "outputLimit" (global $output_limit i32))
  (import "constant" "suspended" (global $suspended i32))
  (import "constant" "stateTooLarge" (global $state_too_large i32))
  (import "constant" "badCheckpoint" (global $bad_checkpoint i32))
  (import "constant" "reservedCode" (global $reserved_code i32))

  ;; The meter puts the steps that are left in the place of this global. While functions save their frames and return, it
  ;; is lowered by 2^50: a caller tells by its sign that its callee has suspended.
  (global $fuel (export "fuel") (mut i64) (i64.const 0))
  ;; Steps to keep for the checkpoint; 0 if this segment cannot afford one.
  (global $reserve (export "reserve") (mut i64) (i64.const 0))
  ;; What polls compare the fuel with: the reserve, or $resuming on the way into a saved frame.
  ;; Polls stand in for the tests of the meter, so it must never be negative.
  (global $threshold (export "threshold") (mut i64) (i64.const 0))
  ;; 1 while functions save their frames and return.
  (global $unwinding (mut i32) (i32.const 0))

  (global $limit (mut i64) (i64.const 0))
  (global $segment (mut i64) (i64.const 0))
  (global $earlier_steps (mut i64) (i64.const 0))
  (global $main_called (mut i32) (i32.const 0))
  (global $printed (mut i64) (i64.const 0))
  ;; The task's own input: its first word in this segment's input, its words and its bytes.
  (global $input_at (mut i32) (i32.const 0))
  (global $input_words (mut i32) (i32.const 0))
  (global $input_bytes (mut i64) (i64.const 0))
  ;; The next word of the checkpoint that is being read, and the word behind its last frame.
  (global $cursor (mut i32) (i32.const 0))
  (global $frames_end (mut i32) (i32.const 0))
  ;; Bytes of the checkpoint that is being written, and whether the output refused any.
  (global $length (mut i64) (i64.const 0))
  (global $full (mut i32) (i32.const 0))

  ;; ---- the host words, as the program sees them ---------------------------------------------------------------------

  (func (export "conun.input_word") (param $index i32) (result i64)
    (if (i32.ge_u (local.get $index) (global.get $input_words)) (then (return (i64.const 0))))
    (call $input_word (i32.add (global.get $input_at) (local.get $index))))

  (func $print (export "conun.output_word") (param $word i64) (param $bytes i32) (result i32)
    (global.set $printed (i64.add (global.get $printed)
      (i64.extend_i32_u (select (local.get $bytes) (i32.const 8) (i32.lt_u (local.get $bytes) (i32.const 8))))))
    (call $output_word (local.get $word) (local.get $bytes)))

  (func (export "machine.exit") (param $code i32)
    (call $exit (select (global.get $reserved_code) (local.get $code)
      (i32.and (i32.ge_u (local.get $code) (global.get $suspended))
        (i32.le_u (local.get $code) (global.get $reserved_code))))))

  ;; ---- the reserve ----------------------------------------------------------------------------------------------------

  (func $reserve_for (param $more_pages i32) (result i64)
    (i64.add (global.get $base_reserve)
      (i64.mul (global.get $reserve_per_byte)
        (i64.add
          (i64.shl (i64.add (i64.extend_i32_u (memory.size)) (i64.extend_i32_u (local.get $more_pages))) (i64.const 16))
          (i64.add (global.get $input_bytes)
            (i64.shl (i64.extend_i32_u (i32.sub (global.get $frames_end) (global.get $cursor))) (i64.const 3)))))))

  ;; Keeps `steps` for the checkpoint, unless fewer than `least` are left: then the segment runs on without suspending.
  (func $set_reserve (param $steps i64) (param $least i64)
    (global.set $reserve (select (local.get $steps) (i64.const 0) (i64.ge_s (global.get $fuel) (local.get $least))))
    (global.set $threshold (global.get $reserve)))

  (func $arm
    (local $steps i64)
    (local.set $steps (call $reserve_for (i32.const 0)))
    (call $set_reserve (local.get $steps) (i64.add (local.get $steps) (i64.const 256))))

  ;; Before the poll that precedes memory.grow: suspends first if only a fresh segment can afford the larger memory.
  (func (export "before_grow") (param $pages i32) (result i32)
    (local $steps i64)
    (local.set $steps (call $reserve_for (local.get $pages)))
    (if (i32.and (i64.ne (global.get $reserve) (i64.const 0)) (i64.lt_s (local.get $steps) (global.get $limit)))
      (then (global.set $threshold (local.get $steps))))
    (local.get $pages))

  (func (export "grow") (param $pages i32) (result i32)
    (local $steps i64)
    (local.set $pages (memory.grow (local.get $pages)))
    (local.set $steps (call $reserve_for (i32.const 0)))
    ;; Saving takes less than half of the reserve.
    (if (i64.ne (global.get $reserve) (i64.const 0))
      (then (call $set_reserve (local.get $steps) (i64.shr_u (local.get $steps) (i64.const 1)))))
    (local.get $pages))

  ;; ---- writing a checkpoint -------------------------------------------------------------------------------------------

  (func $put (export "put") (param $word i64)
    (global.set $length (i64.add (global.get $length) (i64.const 8)))
    (if (i32.eqz (call $output_word (local.get $word) (i32.const 8))) (then (global.set $full (i32.const 1)))))

  (func $put_input (param $from i32) (param $to i32)
    (global.set $length (i64.add (global.get $length)
      (i64.shl (i64.extend_i32_u (i32.sub (local.get $to) (local.get $from))) (i64.const 3))))
    (loop $next
      (if (i32.lt_u (local.get $from) (local.get $to))
        (then
          (if (i32.eqz (call $output_word (call $input_word (local.get $from)) (i32.const 8)))
            (then (global.set $full (i32.const 1))))
          (local.set $from (i32.add (local.get $from) (i32.const 1)))
          (br $next)))))

  (func $too_large (result i32)
    (i32.or (global.get $full) (i64.gt_u (global.get $length) (global.get $max_bytes))))

  ;; Whether the 4 KiB at an address hold anything but zeros.
  (func $is_used (param $at i32) (result i32)
    (loop $next
      (if (i64.ne (i64.const 0)
            (i64.or
              (i64.or (i64.or (i64.load (local.get $at)) (i64.load offset=8 (local.get $at)))
                (i64.or (i64.load offset=16 (local.get $at)) (i64.load offset=24 (local.get $at))))
              (i64.or (i64.or (i64.load offset=32 (local.get $at)) (i64.load offset=40 (local.get $at)))
                (i64.or (i64.load offset=48 (local.get $at)) (i64.load offset=56 (local.get $at))))))
        (then (return (i32.const 1))))
      (br_if $next (i32.and (local.tee $at (i32.add (local.get $at) (i32.const 64))) (i32.const 4095))))
    (i32.const 0))

  (func $save_block (param $at i32)
    (local $taken i32)
    (loop $next
      (drop (call $output_word (i64.load (local.get $at)) (i32.const 8)))
      (drop (call $output_word (i64.load offset=8 (local.get $at)) (i32.const 8)))
      (drop (call $output_word (i64.load offset=16 (local.get $at)) (i32.const 8)))
      ;; An output that refuses one word refuses all later ones.
      (local.set $taken (call $output_word (i64.load offset=24 (local.get $at)) (i32.const 8)))
      (br_if $next (i32.and (local.tee $at (i32.add (local.get $at) (i32.const 32))) (i32.const 4095))))
    (global.set $length (i64.add (global.get $length) (i64.const 4096)))
    (if (i32.eqz (local.get $taken)) (then (global.set $full (i32.const 1)))))

  (func $save_page (param $at i32)
    (local $block i32)
    (local $used i32)
    (loop $next
      (local.set $used (i32.or (local.get $used)
        (i32.shl (call $is_used (i32.add (local.get $at) (i32.shl (local.get $block) (i32.const 12)))) (local.get $block))))
      (br_if $next (i32.lt_u (local.tee $block (i32.add (local.get $block) (i32.const 1))) (i32.const 16))))
    (call $put (i64.extend_i32_u (local.get $used)))
    (loop $next
      (if (i32.and (local.get $used) (i32.const 1)) (then (call $save_block (local.get $at))))
      (local.set $at (i32.add (local.get $at) (i32.const 4096)))
      (br_if $next (local.tee $used (i32.shr_u (local.get $used) (i32.const 1))))))

  ;; Everything that comes before the frames.
  (func $begin_checkpoint
    (local $page i32)
    (local $padding i32)
    (local.set $padding (i32.and (i32.sub (i32.const 0) (i32.wrap_i64 (global.get $printed))) (i32.const 7)))
    (global.set $full (i32.eqz (call $output_word (i64.const 0) (local.get $padding))))
    (global.set $length (i64.add (global.get $printed) (i64.extend_i32_u (local.get $padding))))
    (call $put_input (global.get $input_at) (i32.add (global.get $input_at) (global.get $input_words)))
    (loop $next
      (if (i32.and (i32.lt_u (local.get $page) (memory.size)) (i32.eqz (call $too_large)))
        (then
          (call $save_page (i32.shl (local.get $page) (i32.const 16)))
          (local.set $page (i32.add (local.get $page) (i32.const 1)))
          (br $next))))
    (call $put (i64.extend_i32_u (global.get $main_called)))
    (call $save_globals))

  (func $narrow_slots (param $header i64) (result i32)
    (i32.and (i32.wrap_i64 (local.get $header)) (i32.const 0xffff)))

  (func $wide_slots (param $header i64) (result i32)
    (i32.shr_u (i32.wrap_i64 (local.get $header)) (i32.const 16)))

  ;; The meter does not test the fuel where a function starts by comparing it.
  (func $restore_fuel
    (if (i64.lt_s (global.get $fuel) (i64.const -0x2000000000000))
      (then (global.set $fuel (i64.add (global.get $fuel) (i64.const 0x4000000000000))))))

  (func (export "save_frame") (param $header i64)
    (if (i64.lt_s (global.get $fuel) (i64.const 0)) (then (call $restore_fuel)))
    (call $put_frame (local.get $header))
    (global.set $fuel (i64.sub (global.get $fuel) (i64.const 0x4000000000000))))

  ;; Writes the frame that a function has put into the slots. The innermost frame begins the checkpoint.
  (func $put_frame (param $header i64)
    (if (i32.eqz (global.get $unwinding))
      (then
        (global.set $unwinding (i32.const 1))
        (call $begin_checkpoint)))
    (call $put (local.get $header))
    (call $save_slots (call $narrow_slots (local.get $header)) (call $wide_slots (local.get $header))))

  ;; Appends the outer frames that this segment has not returned to, and the trailer.
  (func $end_checkpoint
    (call $put_input (global.get $cursor) (global.get $frames_end))
    (call $put (global.get $printed))
    (call $put (global.get $input_bytes))
    (call $put (i64.extend_i32_u (memory.size)))
    (call $put (global.get $segment))
    (call $put (i64.add (global.get $earlier_steps) (i64.sub (global.get $limit) (global.get $fuel))))
    (call $put (i64.add (global.get $length) (i64.const 24)))
    (call $put (global.get $fingerprint))
    (call $put (global.get $magic))
    (call $exit (select (global.get $state_too_large) (global.get $suspended) (call $too_large))))

  ;; ---- reading a checkpoint -------------------------------------------------------------------------------------------

  (func $require (export "require") (param $holds i32)
    (if (i32.eqz (local.get $holds)) (then (call $exit (global.get $bad_checkpoint)))))

  (func $next (export "next") (result i64)
    (call $input_word (global.get $cursor))
    (global.set $cursor (i32.add (global.get $cursor) (i32.const 1))))

  (func $words (param $bytes i64) (result i32)
    (i32.wrap_i64 (i64.shr_u (i64.add (local.get $bytes) (i64.const 7)) (i64.const 3))))

  (func $trailer (param $field i32) (result i64)
    (call $input_word (i32.add (global.get $frames_end) (local.get $field))))

  (func $print_again (param $left i64)
    (loop $next
      (if (i64.gt_s (local.get $left) (i64.const 0))
        (then
          (if (i32.eqz (call $print (call $next) (i32.wrap_i64 (local.get $left))))
            (then (call $trap (global.get $output_limit))))
          (local.set $left (i64.sub (local.get $left) (i64.const 8)))
          (br $next)))))

  (func $load_block (param $at i32)
    (local $from i32)
    (local.set $from (global.get $cursor))
    (loop $next
      (i64.store (local.get $at) (call $input_word (local.get $from)))
      (i64.store offset=8 (local.get $at) (call $input_word (i32.add (local.get $from) (i32.const 1))))
      (i64.store offset=16 (local.get $at) (call $input_word (i32.add (local.get $from) (i32.const 2))))
      (i64.store offset=24 (local.get $at) (call $input_word (i32.add (local.get $from) (i32.const 3))))
      (local.set $from (i32.add (local.get $from) (i32.const 4)))
      (br_if $next (i32.and (local.tee $at (i32.add (local.get $at) (i32.const 32))) (i32.const 4095))))
    (global.set $cursor (local.get $from)))

  ;; `initial` pages may hold the program's data; a page that was just added is zero, and stays untouched.
  (func $load_page (param $at i32) (param $initial i32)
    (local $used i32)
    (local.set $used (i32.wrap_i64 (call $next)))
    (loop $next
      (if (i32.and (local.get $used) (i32.const 1))
        (then (call $load_block (local.get $at)))
        (else
          (if (local.get $initial)
            (then
              (if (call $is_used (local.get $at))
                (then (memory.fill (local.get $at) (i32.const 0) (i32.const 4096))))))))
      (local.set $used (i32.shr_u (local.get $used) (i32.const 1)))
      (br_if $next (i32.and (local.tee $at (i32.add (local.get $at) (i32.const 4096))) (i32.const 65535)))))

  (func $load_memory (param $pages i32)
    (local $initial i32)
    (local $page i32)
    (local.set $initial (memory.grow (i32.sub (local.get $pages) (memory.size))))
    (call $require (i32.ne (local.get $initial) (i32.const -1)))
    (loop $next
      (if (i32.lt_u (local.get $page) (local.get $pages))
        (then
          (call $load_page (i32.shl (local.get $page) (i32.const 16)) (i32.lt_u (local.get $page) (local.get $initial)))
          (local.set $page (i32.add (local.get $page) (i32.const 1)))
          (br $next)))))

  ;; Reads everything that comes before the frames. The checkpoint ends where the input of `bytes` does.
  (func $load_checkpoint (param $bytes i64)
    (local $length i64)
    (global.set $frames_end (i32.sub (call $words (local.get $bytes)) (i32.const 8)))
    (local.set $length (call $trailer (i32.const 5)))
    (global.set $input_bytes (call $trailer (i32.const 1)))
    (call $require (i64.eq (call $trailer (i32.const 7)) (global.get $magic)))
    (call $require (i64.eq (call $trailer (i32.const 6)) (global.get $fingerprint)))
    (call $require (i64.lt_u (local.get $length) (local.get $bytes)))
    (call $require (i64.lt_u (call $trailer (i32.const 0)) (local.get $length)))
    (call $require (i64.lt_u (global.get $input_bytes) (local.get $length)))
    (global.set $segment (i64.add (call $trailer (i32.const 3)) (i64.const 1)))
    (global.set $earlier_steps (call $trailer (i32.const 4)))
    (global.set $cursor (call $words (i64.sub (local.get $bytes) (local.get $length))))
    (call $print_again (call $trailer (i32.const 0)))
    (global.set $input_at (global.get $cursor))
    (global.set $input_words (call $words (global.get $input_bytes)))
    (global.set $cursor (i32.add (global.get $cursor) (global.get $input_words)))
    (call $load_memory (i32.wrap_i64 (call $trailer (i32.const 2))))
    (global.set $main_called (i32.wrap_i64 (call $next)))
    (call $load_globals)
    (call $require (i32.lt_u (global.get $cursor) (global.get $frames_end))))

  ;; Runs the saved frames to their ends, the innermost first. Each finds the results of the one before in globals.
  (func $resume_frames
    (local $header i64)
    (loop $next
      (local.set $header (call $next))
      (call $load_slots (call $narrow_slots (local.get $header)) (call $wide_slots (local.get $header)))
      (call $require (i32.le_u (global.get $cursor) (global.get $frames_end)))
      (global.set $threshold (global.get $resuming))
      (call $resume_frame (i32.wrap_i64 (i64.shr_u (local.get $header) (i64.const 32))))
      (call $restore_fuel)
      (br_if $next (i32.and (i32.eqz (global.get $unwinding)) (i32.lt_u (global.get $cursor) (global.get $frames_end))))))

  ;; ---- a segment ------------------------------------------------------------------------------------------------------

  (func $has_resume_seed (result i32)
    (i32.and
      (i32.and (i64.eq (call $input_word (i32.const 0)) (global.get $seed0))
        (i64.eq (call $input_word (i32.const 1)) (global.get $seed1)))
      (i32.and (i64.eq (call $input_word (i32.const 2)) (global.get $seed2))
        (i64.eq (call $input_word (i32.const 3)) (global.get $seed3)))))

  ;; The low 32 bits, as the shim reads them. Nobody has checked the header, and the reserve must not overflow.
  (func $header_length (param $word i32) (result i64)
    (i64.and (call $input_word (local.get $word)) (i64.const 0xffffffff)))

  (func (export "run")
    (local $bytes i64)
    (global.set $limit (i64.add (i64.add (global.get $fuel) (global.get $run_steps))
      (i64.mul (i64.extend_i32_u (memory.size)) (global.get $page_steps))))
    (local.set $bytes (i64.add (i64.add (i64.const 64) (call $header_length (i32.const 5)))
      (i64.and (i64.add (call $header_length (i32.const 4)) (i64.const 31)) (i64.const -32))))
    (if (call $has_resume_seed)
      (then
        (call $load_checkpoint (local.get $bytes))
        (call $arm)
        (call $resume_frames))
      (else
        (global.set $input_bytes (local.get $bytes))
        (global.set $input_words (call $words (local.get $bytes)))
        (call $arm)
        (call $start)
        (call $restore_fuel)))
    (if (i32.eqz (i32.or (global.get $unwinding) (global.get $main_called)))
      (then
        (global.set $main_called (i32.const 1))
        (call $main)
        (call $restore_fuel)))
    (if (global.get $unwinding) (then (call $end_checkpoint))))
)
