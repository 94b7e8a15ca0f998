import { accessSync, constants, readFileSync, realpathSync, statSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { homedir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { createSecureContext } from "node:tls";
import { check, checkHeader, checkOptions } from "./arguments.js";

/** Missing options come from variables such as `TRIVET_URL`, and then from the command line's client file. */
export interface TrivetOptions {
  /** The addresses of several nodes. The default is `http://127.0.0.1:8000`. */
  urls?: string | readonly string[] | undefined;
  /** Your token, or a function that each call asks for the present token. */
  token?: string | (() => string | Promise<string>) | undefined;
  /** The path of a file with your token. The client notices a new token within a second. */
  tokenFile?: string | undefined;
  /** The authorities to trust instead of Node's, as PEM text or as the path of a PEM file. */
  cacert?: string | undefined;
  /** Your client certificate, in one of the same forms. */
  cert?: string | undefined;
  /** That certificate's private key, in one of the same forms. */
  key?: string | undefined;
  /** The limit for each request with its retries. The default is 10 s. */
  timeoutMs?: number | undefined;
  /** Returns further headers for each call, such as `traceparent`. */
  headers?: (() => Record<string, string>) | undefined;
}

interface ClientFile {
  urls: string[];
  cacert?: string | undefined;
  tokenFile?: string | undefined;
}

const NO_FILE: ClientFile = { urls: ["http://127.0.0.1:8000"] };

export function settingsOf(options: TrivetOptions) {
  checkOptions(options, ["urls", "token", "tokenFile", "cacert", "cert", "key", "timeoutMs", "headers"]);
  const variable = (name: string) => process.env[`TRIVET_${name}`] || undefined;
  const found = readClientFile();
  const urls = checkUrls(options.urls ?? variable("URL") ?? found.urls);
  // The file's token must never go to another cluster.
  const file = urls.every((url) => found.urls.includes(url)) ? found : NO_FILE;
  const { cacert = variable("CACERT") ?? file.cacert, cert = variable("CERT"), key = variable("KEY") } = options;
  check(!cert === !key, "A client certificate needs both 'cert' and 'key'.");
  const tls = createSecureContext({ ca: pem("cacert", cacert), cert: pem("cert", cert), key: pem("key", key) });
  check(options.token === undefined || !options.tokenFile, "Give either 'token' or 'tokenFile', not both.");
  let { token = options.tokenFile ? undefined : variable("TOKEN") } = options;
  const tokenFile = options.tokenFile || variable("TOKEN_FILE") || (!cert && file.tokenFile);
  if (tokenFile) token ??= followTokenFile(resolve(tokenFile));
  if (token && typeof token !== "function") token = checkHeader("token", token.trim());
  return { urls, tls, token };
}

/** Returns a function that reads the file at most once a second. A named pipe can be read only once. */
function followTokenFile(path: string): TrivetOptions["token"] {
  const parse = (text: string) => checkHeader("tokenFile", text.trim());
  const first = parse(read("the token file", path));
  if (!statSync(path).isFile()) return first;
  const load = async () => parse(await readFile(path, "utf8"));
  let [token, readAt] = [Promise.resolve(first), performance.now()];
  return () => {
    if (performance.now() < readAt + 1_000) return token;
    readAt = performance.now();
    // The last token stays, because the file can be absent or empty while a program replaces it.
    token = token.then((last) => load().catch(() => last));
    return token;
  };
}

function checkUrls(urls: string | readonly string[]): string[] {
  const all = (typeof urls === "string" ? urls.split(",") : urls).map((url) => url.trim());
  const isValid = (url: string) => /^https?:\/\/[^/?#@]+(\/[^?#]*)?$/.test(url) && URL.canParse(url);
  check(all.every(isValid), "Each URL must look like http://localhost:8000.");
  check(new Set(all.map((url) => url.split(":")[0])).size === 1, "'urls' needs URLs, all with one scheme.");
  return all.map((url) => new URL(url).href.replace(/\/+$/, ""));
}

function readClientFile(): ClientFile {
  const { TRIVET_CLIENT_FILE, XDG_CONFIG_HOME } = process.env;
  const folders = [XDG_CONFIG_HOME || join(homedir(), ".config"), "/etc"];
  const name = TRIVET_CLIENT_FILE || folders.map((folder) => join(folder, "trivet", "client.json")).find(isReadable);
  if (!name) return NO_FILE;
  const text = read(`the client file ${name}`, name);
  // The paths in the file are relative to its real place, and "trivet init" only links it.
  const locate = (path?: string) => path && resolve(dirname(realpathSync(name)), path);
  try {
    const { urls, cacert, token_file, ...unknown } = JSON.parse(text);
    checkOptions(unknown, []);
    return { urls: checkUrls(urls), cacert: locate(cacert), tokenFile: locate(token_file) };
  } catch {
    const fields = "the list 'urls', and may have 'cacert' and 'token_file'";
    throw new TypeError(`The client file ${name} must be JSON with ${fields}.`);
  }
}

function isReadable(path: string): boolean {
  try {
    accessSync(path, constants.R_OK);
    return true;
  } catch {
    return false;
  }
}

function pem(option: string, text: string | undefined): string | undefined {
  return !text || text.includes("-----END") ? text : read(`the PEM file of '${option}'`, text);
}

/** Node's own error repeats the path, which may be a private key or a token itself. */
function read(description: string, path: string): string {
  try {
    return readFileSync(path, "utf8");
  } catch (error) {
    throw new TypeError(`Cannot read ${description} (${(error as NodeJS.ErrnoException).code}).`);
  }
}
