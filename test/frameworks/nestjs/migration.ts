// A service in each stage of the migration from redlock. It counts overlapping work in Redis.
import { setTimeout as sleep } from "node:timers/promises";
import { Controller, Module, Post } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { trace } from "@opentelemetry/api";
import { HoldfastModule, Locked } from "holdfast/nestjs";
import { Redis } from "ioredis";
import Redlock from "redlock";

const NAME = "orders/42";
const redis = new Redis(process.env.REDIS_URL ?? "");
const redlock = new Redlock([redis], { retryCount: -1 });

@Controller()
class OrdersController {
  @Post("redlock")
  redlock() {
    return redlock.using([NAME], 30_000, () => this.work());
  }

  @Post("nested")
  nested() {
    return redlock.using([NAME], 30_000, () => this.holdfast());
  }

  @Post("holdfast")
  @Locked(NAME)
  async holdfast() {
    return this.work();
  }

  @Locked(NAME)
  @Post("stuck")
  async stuck() {
    console.log("stuck");
    while ((await redis.del("resume")) === 0) await sleep(200);
    return "finished";
  }

  @Post("resume")
  resume() {
    return redis.set("resume", 1);
  }

  @Post("traced")
  traced() {
    return trace.getTracer("orders").startActiveSpan("request", async (span) => {
      await this.holdfast();
      span.end();
      return span.spanContext().spanId;
    });
  }

  /** Returns the number of requests that were in the critical section, including this one. */
  private async work() {
    const inside = await redis.incr("inside");
    await sleep(50);
    await redis.decr("inside");
    return inside;
  }
}

@Module({ imports: [HoldfastModule.forRoot()], controllers: [OrdersController] })
class AppModule {}

void NestFactory.create(AppModule).then((app) =>
  app.enableShutdownHooks().listen(process.env.PORT ?? 0, "127.0.0.1"),
);
