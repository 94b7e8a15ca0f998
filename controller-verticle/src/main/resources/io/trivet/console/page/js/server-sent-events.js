// Reads server-sent events with fetch. Unlike EventSource, this can send a token and detect a silent connection.

/** Calls `onEvent` for each event until the response ends, also for events that have only an id. */
export async function readEvents(response, onEvent, onData = () => {}) {
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  let buffered = "";
  for (;;) {
    const { value, done } = await reader.read();
    if (done) {
      return;
    }
    onData();
    buffered += value;
    const blocks = buffered.split("\n\n");
    buffered = blocks.pop();
    blocks.map(parse).filter((event) => event.data !== "" || event.id !== undefined).forEach(onEvent);
  }
}

function parse(block) {
  const event = { name: "message", data: "", id: undefined };
  for (const line of block.split("\n")) {
    const colon = line.indexOf(":");
    const value = line.slice(colon + 1).replace(/^ /, "");
    if (line.startsWith("event:")) {
      event.name = value;
    } else if (line.startsWith("id:")) {
      event.id = value;
    } else if (line.startsWith("data:")) {
      event.data += value;
    }
  }
  return event;
}
