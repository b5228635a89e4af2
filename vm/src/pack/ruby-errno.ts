import { LINUX_ERRORS } from "./python/linux-errors.ts";

/**
 * Gives Ruby's system errors the numbers and messages that they have on Linux. The engine finds an error's class by WASI's
 * number, and then reads `errno` from that class's constant, so replacing the constants is enough for the numbers.
 */
export const RUBY_ERRNO = `->(classes, messages) do
  "${LINUX_ERRORS.replace("EDEADLOCK", "EDEADLK")}".each_line(chomp: true) do |line|
    digits, name, message = line.split(" ", 3)
    messages[number = digits.to_i] = message
    next unless Errno.const_defined?(name) && (error = Errno.const_get(name)) != Errno::NOERROR
    error.send(:remove_const, :Errno)
    error.const_set(:Errno, number)
    classes[number] = error
  end
  SystemCallError.define_singleton_method(:new) do |*given|
    error = classes[given.grep(Integer).first] if equal?(SystemCallError)
    error ? error.new(*given.grep_v(Integer)) : super(*given)
  end
  SystemCallError.prepend(Module.new do
    define_method(:initialize) do |*given|
      super(*given)
      next unless messages.key?(errno)
      detail, function = given.grep_v(Integer)
      text = detail ? "#{messages[errno]}#{" @ #{function}" if function} - #{detail}" : messages[errno].dup
      Exception.instance_method(:initialize).bind_call(self, text)
    end
  end)
end.({}, {})`;
