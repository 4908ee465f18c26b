/** A Pub/Sub message. */
export class PushMessage {
  readonly channel: string;
  readonly text: string;

  constructor(channel: string, text: string) {
    this.channel = channel;
    this.text = text;
  }
}
