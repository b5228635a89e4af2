import { CLOCK } from "./clock.ts";
import { DIFFERENCES, type DifferenceKind, differenceText } from "./differences.ts";

const failure = (kind: DifferenceKind): string =>
  `stop(${DIFFERENCES[kind].code}, ${JSON.stringify(differenceText(kind))})`;

/**
 * Ruby's clocks, as `clock.ts` describes them, and a process id that follows from the task's seed, as hashes do. `Time.now`
 * also serves as a stopwatch, so it fails the task only when its date is used. The library may stamp its logs and files.
 */
export const RUBY_CLOCK = String.raw`module ConunClock
  START = "start".hash % ${CLOCK.startSeconds} + Rational("fraction".hash % 1000, 1000)
  MACHINE = Process.method(:clock_gettime)
  UNITS = { second: 1, millisecond: 10**3, microsecond: 10**6, nanosecond: 10**9 }
  @reads = @reads_before_sleep = @slept = 0

  class << self
    def stop(code, text)
      STDERR.write("\n#{caller.find { |line| line.start_with?("/") }}\n#{text}\n")
      exit!(code)
    end

    def fail_for_date = ${failure("date")}
    def library?(place) = place&.path&.start_with?("/usr/", "/bundle/")

    # Ruby's own sleep would wait for ever, because it watches the machine's clock without moving it.
    def sleep(seconds)
      raise ArgumentError, "time interval must not be negative" if seconds.negative?
      @reads_before_sleep = @reads if seconds.positive?
      @slept += seconds.to_r
      seconds.round
    end

    def read(clock)
      ${failure("timeLimit")} if (@reads += 1) - @reads_before_sleep > ${CLOCK.mostReads}
      Rational(MACHINE.(clock, :nanosecond) + @reads * ${CLOCK.tickNanoseconds.interpreted}, 10**9) + @slept + START
    end

    def now(place, zone)
      time = Time.at(read(Process::CLOCK_REALTIME), in: zone)
      return time if library?(place)
      Time.prepend(Comparisons) unless Time < Comparisons
      Now.at(time, in: zone)
    end
  end

  class Now < Time
    %i[year month mon day mday wday yday hour to_a to_s inspect ctime asctime iso8601 xmlschema to_date to_datetime
       deconstruct_keys sunday? monday? tuesday? wednesday? thursday? friday? saturday?].each do |name|
      define_method(name) { |*| ConunClock.fail_for_date }
    end

    def strftime(form) = form.gsub("%%", "").match?(/%[-_0^#\d]*[aAbBcCdDeFgGhjmuUvVwWxyY+]/) ? ConunClock.fail_for_date : super
    def +(seconds) = Now.at(super)
    def -(other) = Numeric === other ? Now.at(super) : super
  end

  module Comparisons
    def -(other) = Time === other && (Now === self) != (Now === other) ? ConunClock.fail_for_date : super
    def <=>(other) = Time === other && (Now === self) != (Now === other) ? ConunClock.fail_for_date : super
  end

  module Readings
    def now(**options)
      ConunClock.now(caller_locations(1, 1).first, options[:in])
    end

    def new(*parts, **options) = parts.empty? ? ConunClock.now(caller_locations(1, 1).first, options[:in]) : super
  end
  Time.singleton_class.prepend(Readings)

  module Today
    def today(*) = ConunClock.library?(caller_locations(1, 1).first) ? super : ConunClock.fail_for_date
    def now(*) = ConunClock.library?(caller_locations(1, 1).first) ? super : ConunClock.fail_for_date
  end

  def Object.const_added(name)
    const_get(name).singleton_class.prepend(Today) if equal?(Object) && %i[Date DateTime].include?(name) && !autoload?(name)
  end

  def Process.clock_gettime(clock, unit = :float_second)
    whole = unit.to_s.delete_prefix("float_").to_sym
    value = ConunClock.read(clock) * UNITS.fetch(whole)
    whole == unit ? value.floor : value.to_f
  end

  Kernel.module_eval { module_function def sleep(seconds) = ConunClock.sleep(seconds) }

  def Process.pid = 2 + "process".hash % 2**30
end`;
