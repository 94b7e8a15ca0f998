import json
import os
import ssl
import time
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path
from typing import ClassVar, TypeVar

from urllib3.util import parse_url

from ._runtime import Runtime
from ._transport import SHORTEST_ATTEMPT, Headers, Nodes, Token, Transport
from ._values import Duration, check_header, check_seconds

C = TypeVar("C", bound="Connection")
File = str | os.PathLike[str]


class Connection:
    """The settings and connections of both clients."""

    _runtime_type: ClassVar[type[Runtime]]

    def __init__(
        self,
        urls: str | Iterable[str] | None = None,
        *,
        token: Token | None = None,
        token_file: File | None = None,
        cacert: File | None = None,
        cert: File | None = None,
        key: File | None = None,
        timeout: Duration = 10,
        headers: Headers | None = None,
    ) -> None:
        """Missing arguments come from variables such as TRIVET_URL, and then from the command line's client file.

        Each call asks the functions in `token` and `headers` for their present results. `token_file` may change.
        `timeout` limits each call with its retries. Every duration is a number of seconds or a `timedelta`.
        """
        urls = _variable("URL") if urls is None else urls
        file = _read_client_file()
        nodes = file.urls if urls is None else _check_urls(urls)
        if not set(nodes) <= set(file.urls):
            file = _ClientFile()  # The file's token must never go to another cluster.
        cert = cert or _variable("CERT")
        if token is not None and token_file:
            raise ValueError("Give either token or token_file, not both.")
        token = _variable("TOKEN") if token is None and not token_file else token
        token_file = token_file or _variable("TOKEN_FILE") or (None if cert else file.token_file)
        if token is None and token_file:
            token = _TokenFile(token_file)
        if token and not callable(token):
            token = check_header(token.strip(), "token")
        tls = None
        if nodes[0].startswith("https:"):
            tls = _tls_context(cacert or _variable("CACERT") or file.cacert, cert, key or _variable("KEY"))
        seconds = check_seconds(timeout, "timeout", SHORTEST_ATTEMPT)
        self._transport = Transport(self._runtime_type(tls), Nodes(nodes), token, headers, seconds)

    @classmethod
    def _on(cls: type[C], transport: Transport) -> C:
        client = cls.__new__(cls)
        client._transport = transport
        return client

    @property
    def urls(self) -> tuple[str, ...]:
        """The nodes in the order in which calls try them. A node that fails moves to the end."""
        return self._transport.nodes.urls

    def with_timeout(self: C, timeout: Duration) -> C:
        """Returns a client with another timeout. It shares this client's connections, so closing one closes both."""
        return self._on(replace(self._transport, timeout=check_seconds(timeout, "timeout", SHORTEST_ATTEMPT)))


@dataclass
class _ClientFile:
    urls: tuple[str, ...] = ("http://127.0.0.1:8000",)
    cacert: Path | None = None
    token_file: Path | None = None


class _TokenFile:
    """Returns the token in a file that changes. It reads the file at most once a second."""

    def __init__(self, path: File) -> None:
        self._path = Path(path).absolute()
        self._load()
        self._may_change = self._path.is_file()  # A second read of a named pipe would never end.

    def __call__(self) -> str:
        if self._may_change and time.monotonic() > self._read_at + 1:
            # The last token stays, because the file can be absent or empty while a program replaces it.
            with suppress(ValueError):
                self._load()
        return self._token

    def _load(self) -> None:
        self._read_at = time.monotonic()
        self._token = check_header(_read(self._path, "token_file").strip(), "The token in token_file")


def _variable(name: str) -> str | None:
    return os.environ.get(f"TRIVET_{name}") or None


def _read_client_file() -> _ClientFile:
    home = os.environ.get("XDG_CONFIG_HOME") or os.path.expanduser("~/.config")
    places = [os.path.join(folder, "trivet", "client.json") for folder in (home, "/etc")]
    name = _variable("CLIENT_FILE") or next((place for place in places if os.access(place, os.R_OK)), None)
    if name is None:
        return _ClientFile()
    # The paths in the file are relative to its real place, and "trivet init" only links it.
    path = Path(name).resolve()
    text = _read(path, f"the client file {name}")
    try:
        fields = json.loads(text)
        urls = _check_urls(fields.pop("urls"))
        return _ClientFile(urls, **{field: path.parent / value for field, value in fields.items() if value})
    except (ValueError, LookupError, TypeError, AttributeError):
        message = f"The client file {name} must be JSON with the list 'urls', and may have 'cacert' and 'token_file'."
        raise ValueError(message) from None


def _read(path: Path, description: str) -> str:
    try:
        return path.read_text("utf-8")
    except OSError as error:
        # A path that does not exist may be the token itself.
        raise ValueError(f"Cannot read {description}: {error.strerror}.") from None


def _check_urls(urls: str | Iterable[str]) -> tuple[str, ...]:
    try:
        parsed = [parse_url(url.strip().rstrip("/")) for url in (urls.split(",") if isinstance(urls, str) else urls)]
    except ValueError:
        # The parser's message repeats the URL, which may contain a token.
        raise ValueError("Each URL must look like http://localhost:8000.") from None
    if {url.scheme for url in parsed} not in ({"http"}, {"https"}):
        raise ValueError("urls needs at least one URL, and all must start with http://, or all with https://.")
    if any(not url.host or url.auth or url.query is not None or url.fragment is not None for url in parsed):
        raise ValueError("A URL can have only a scheme, a host, a port and a path, as in http://localhost:8000.")
    return tuple(dict.fromkeys(url.url for url in parsed))


def _tls_context(cacert: File | None, cert: File | None, key: File | None) -> ssl.SSLContext:
    if key and not cert:
        raise ValueError("key needs cert, the file of your client certificate.")
    try:
        if isinstance(cacert, str) and "-----END" in cacert:
            context = ssl.create_default_context(cadata=cacert)
        else:
            context = ssl.create_default_context(cafile=cacert)
        if cert:
            context.load_cert_chain(cert, key)
    except OSError as error:
        # The message omits the arguments, because one of them may be the private key itself.
        raise ValueError(f"Cannot load cacert, cert or key. Each must be the path of a PEM file: {error}") from error
    return context
