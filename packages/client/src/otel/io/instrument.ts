import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import {
  type Attributes,
  type Context,
  context,
  diag,
  type Histogram,
  type MeterProvider,
  metrics,
  type ObservableResult,
  type Span,
  SpanKind,
  SpanStatusCode,
  type Tracer,
  type TracerProvider,
  trace,
} from '@opentelemetry/api';
import type {
  CommitMessage,
  ConsumerMessage,
  ProcessMessage,
  SendMessage,
  TraceMessage,
  TransactionMessage,
  WrappableMessage,
} from '../../diagnostics.ts';
import {
  commitOperation,
  destinationAttributes,
  type Operation,
  positionOf,
  processOperation,
  sendOperation,
  transactionOperation,
} from '../operations.ts';
import { injectContext } from '../trace-headers.ts';

/** Options for {@link instrument}. */
export interface InstrumentOptions {
  /** Defaults to the global provider. */
  readonly tracerProvider?: TracerProvider | undefined;
  /** Defaults to the global provider, which must then be registered before the call. */
  readonly meterProvider?: MeterProvider | undefined;
}

/** The result of {@link instrument}. */
export interface Instrumentation extends Disposable {
  /** Stops recording. The spans of operations that are still running are not ended. */
  disable(): void;
}

const SCOPE = 'moldau';
/** The bucket boundaries that the conventions advise. */
const SECONDS = {
  unit: 's',
  advice: { explicitBucketBoundaries: [0.005, 0.01, 0.025, 0.05, 0.075, 0.1, 0.25, 0.5, 0.75, 1, 2.5, 5, 7.5, 10] },
};

let current: Instrumentation | undefined;

/**
 * Records spans and metrics for all clients of this process, and carries the trace context in record headers. Call it
 * after starting the OpenTelemetry SDK, and before creating consumers. A second call replaces the first.
 *
 * @param options The providers to use in place of the global ones.
 * @example
 * ```ts
 * import { instrument } from 'moldau/otel';
 *
 * instrument();
 * ```
 */
export function instrument(options: InstrumentOptions = {}): Instrumentation {
  current?.disable();
  const recorder = new Recorder(options);
  const disable = () => recorder.stop();
  current = { disable, [Symbol.dispose]: disable };
  return current;
}

interface Running {
  readonly span: Span;
  /** The parent's context with `span` as the active span. */
  readonly context: Context;
  readonly shared: Attributes;
  readonly startedAt: number;
}

/** Turns the messages of the SDK's channels into spans and metrics. */
class Recorder {
  readonly #tracer: Tracer;
  readonly #consumers = new Map<ConsumerMessage['consumer'], string | undefined>();
  readonly #stops: (() => void)[] = [];

  constructor({
    tracerProvider = trace.getTracerProvider(),
    meterProvider = metrics.getMeterProvider(),
  }: InstrumentOptions) {
    this.#tracer = tracerProvider.getTracer(SCOPE);
    const meter = meterProvider.getMeter(SCOPE);
    const operations = meter.createHistogram('messaging.client.operation.duration', SECONDS);
    const processing = meter.createHistogram('messaging.process.duration', SECONDS);
    const sent = meter.createCounter('messaging.client.sent.messages', { unit: '{message}' });
    const consumed = meter.createCounter('messaging.client.consumed.messages', { unit: '{message}' });
    this.#trace<SendMessage>('send', sendOperation, operations, {
      started({ headers }, running, { kind }) {
        if (kind === SpanKind.PRODUCER) injectContext(running.context, headers);
      },
      ended({ result }, { span }, attributes) {
        if (result !== undefined) span.setAttributes(positionOf(result));
        sent.add(1, attributes);
      },
    });
    this.#trace<ProcessMessage>('process', processOperation, processing, {
      started(message, running) {
        activate(message, running);
        for (const record of message.records) {
          if (counted.has(record)) continue;
          counted.add(record);
          consumed.add(1, { ...running.shared, 'messaging.destination.name': record.topic });
        }
      },
    });
    // A retry and the halves of a failed batch have the same record objects, which count as one delivery.
    const counted = new WeakSet<object>();
    this.#trace<TransactionMessage>('transaction', transactionOperation, operations, { started: activate });
    this.#trace<CommitMessage>('commit', commitOperation, operations, {});
    this.#subscribe<ConsumerMessage>('moldau:consumer', ({ consumer, group, isClosed }) =>
      isClosed ? this.#consumers.delete(consumer) : this.#consumers.set(consumer, group),
    );
    const lag = meter.createObservableGauge('moldau.consumer.lag', { unit: '{message}' });
    lag.addCallback(this.#observeLag);
    this.#stops.push(() => lag.removeCallback(this.#observeLag));
  }

  stop(): void {
    for (const stop of this.#stops.splice(0)) stop();
    this.#consumers.clear();
  }

  readonly #observeLag = (result: ObservableResult): void => {
    for (const [consumer, group] of this.#consumers)
      for (const assigned of consumer.assignment) {
        const lag = consumer.lag(assigned);
        const partition = { 'messaging.destination.partition.id': String(assigned.partition) };
        if (lag !== undefined) result.observe(lag, { ...destinationAttributes(assigned.topic, group), ...partition });
      }
  };

  #trace<Message extends TraceMessage>(
    channel: string,
    describe: (message: Message) => Operation,
    duration: Histogram,
    hooks: {
      started?(message: Message, running: Running, operation: Operation): void;
      ended?(message: Message, running: Running, attributes: Attributes): void;
    },
  ): void {
    const open = new WeakMap<Message, Running>();
    this.#subscribe<Message>(`tracing:moldau:${channel}:start`, (message) => {
      const operation = describe(message);
      const { name, kind, parent, links, shared, own } = operation;
      const span = this.#tracer.startSpan(name, { kind, links, attributes: { ...shared, ...own } }, parent);
      const running = { span, context: trace.setSpan(parent, span), shared, startedAt: performance.now() };
      open.set(message, running);
      hooks.started?.(message, running, operation);
    });
    this.#subscribe<Message>(`tracing:moldau:${channel}:asyncStart`, (message) => {
      const running = open.get(message);
      if (running === undefined) return;
      const attributes = { ...running.shared, ...('error' in message && recordError(running.span, message.error)) };
      duration.record((performance.now() - running.startedAt) / 1000, attributes);
      hooks.ended?.(message, running, attributes);
      running.span.end();
    });
  }

  /** Node turns an exception of a subscriber into an uncaught one, and telemetry must not end the process. */
  #subscribe<Message>(name: string, receive: (message: Message) => unknown): void {
    const listener = (message: unknown) => {
      try {
        receive(message as Message);
      } catch (error) {
        diag.error(`moldau/otel cannot record a message of ${name}`, error);
      }
    };
    subscribe(name, listener);
    this.#stops.push(() => unsubscribe(name, listener));
  }
}

/** Makes the span the active one during the operation, inside any wrapper of another subscriber. */
function activate(message: WrappableMessage, running: Running): void {
  const { wrap = (operation) => operation() } = message;
  message.wrap = (operation) => wrap(() => context.with(running.context, operation));
}

/** Marks the span as failed. Returns `error.type`, which is Kafka's name for an error of the SDK. */
function recordError(span: Span, thrown: unknown): Attributes {
  const { name, error, message } = Object(thrown) as Partial<Record<'name' | 'error' | 'message', unknown>>;
  const type = name === 'MoldauError' ? error : name;
  const attributes = { 'error.type': typeof type === 'string' ? type : '_OTHER' };
  span.setAttributes(attributes);
  span.setStatus({ code: SpanStatusCode.ERROR, ...(typeof message === 'string' && { message }) });
  return attributes;
}
