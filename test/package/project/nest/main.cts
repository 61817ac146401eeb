// A NestJS application, compiled to CommonJS. It injects the client by its class, handles one record, and shuts down.
import { Client, connect } from '@moldau/client';
import { Injectable, Module, type OnApplicationShutdown } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';

@Injectable()
class Orders implements OnApplicationShutdown {
  constructor(private readonly client: Client) {}

  async roundTrip(value: string): Promise<string> {
    await this.client.admin.createTopic({ name: 'nest', partitions: 1 });
    await this.client.producer().send({ topic: 'nest', value });
    const consumer = this.client.consumer({ group: 'nest', topics: ['nest'], from: 'beginning' });
    return new Promise((resolve, reject) => {
      consumer.run({ handle: (record) => resolve(String(record.value)) }).catch(reject);
    });
  }

  onApplicationShutdown(): Promise<void> {
    return this.client.close();
  }
}

@Module({ providers: [Orders, { provide: Client, useFactory: () => connect({ bootstrap: process.argv[2] }) }] })
class Shop {}

void NestFactory.createApplicationContext(Shop, { logger: ['error'] }).then(async (app) => {
  process.stdout.write(await app.get(Orders).roundTrip('tea'));
  await app.close();
});
