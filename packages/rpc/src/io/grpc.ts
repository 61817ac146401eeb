export { peekBuffered, readBuffered } from './buffered-bytes.ts';
export { channelCredentials, type Secure } from './channel-credentials.ts';
export { channelOptions, type GrpcOptions } from './channel-options.ts';
export { dial } from './dialed-stream.ts';
export { describeSetupTimeout, type SetupFailure } from './grpc-connection.ts';
export { GrpcServer, type GrpcServerOptions } from './grpc-server.ts';
export { GrpcTransport, type GrpcTransportOptions } from './grpc-transport.ts';
export { NetworkTransport, type NetworkTransportOptions } from './network-transport.ts';
export { deliver, SecuredStream } from './secured-stream.ts';
