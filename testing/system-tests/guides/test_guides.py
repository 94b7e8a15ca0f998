"""Runs or compiles the code blocks of the how-to guides. Start it with ../guides-test, whose --help has the rules."""

import contextlib
import functools
import os
import re
import signal
import subprocess
import tempfile
from dataclasses import dataclass
from pathlib import Path

import pytest

HERE = Path(__file__).parent
ROOT = HERE.parents[2]
PAGES = sorted(ROOT.glob("docs/how-to/*.md"))
SHELL = {"sh", "console"}
COMPILED = {"java", "python", "ts"}
FILES_AND_OUTPUT = {"text", "json", "yaml", "xml", "ini", "properties", "hcl", "nginx", "sql"}
# DocumentsTest compares a block that is marked with a path in examples/ with that file, and examples-test compiles it.
MARK = re.compile(r"<!-- (not run: |run by |examples/).+ -->")
FENCE = re.compile(r"(?m)^(?P<before>.*)\n+(?P<indent> *)```(?P<language>.*)\n(?P<code>(?:.*\n)*?)(?P=indent)```$")
TRIVET_COMMAND = re.compile(r"(?m)(?:^ *|until |-- |deploy/)trivet((?: [a-z]+)+)([^|;&#\n]*)")

# Readers put their own addresses, paths and ids in place of these. The new texts use the names of setup.sh.
REPLACEMENTS = {
    r"deploy/local down": "stop_shared_cluster",
    r"deploy/demo \w+": r"\g<0> --on local --data ~/own",
    r"(?<![/\w])deploy/": '"$root"/deploy/',
    r"/tmp/teams": "$HOME/own",
    r"(?<!:)/var/backups/trivet/": "~/backups/",
    r"https://10\.0\.0\.\d:8000|URL_OF_THIS_SITE": "https://127.0.0.1:8601",
    r"w1=10\.0\.0\.1": "w1=127.0.0.1",
    r"https://eu1\.example:8000/v1/kv/profiles": "localhost:8601/v1/kv/shared",
    r"https://us\.example:8000/v1/kv/profiles": "localhost:8701/v1/kv/shared",
    r"'Trivet-Session: eu\.1:42'": '"$(grep -io "^Trivet-Session: [[:graph:]]*" page.log)"',
    r"https://minio\.example\.com:9000": "http://127.0.0.1:8900",
    r"=…": "=only-for-this-test",
    r"old-consul:8500|127\.0\.0\.1:8500": "https://127.0.0.1:9101",
    r"fd36f9cd": '"$(first_token_of shop)"',
    r"--to (10s|30m)": '--to "$before_the_mistakes"',
    r"PATH=~/trivet2/bin:\$PATH": r"second_cluster; \g<0>",
    # Readers answer these commands on their terminal.
    r"trivet (apply|delete|history erase|remove|restore|scrub|undo|users add|users set) ": r"\g<0>--yes ",
    # Readers end these commands with Ctrl-C.
    r"curl -N|consul watch": r"briefly \g<0>",
    r"deploy/trivet server --dev": r"\g<0> & await curl -f localhost:8000/health/ready",
    r"18000 trivet server --dev": r"\g<0> & await curl -f localhost:18000/health/ready",
    r"while true": "until [ -s config.json ]",
    # "set -e" would overlook a failure before "&&".
    r" && ": "; ",
}


@dataclass
class Block:
    page: str
    line: int
    anchor: str
    section: str
    language: str
    code: str
    marked: bool

    def __str__(self):
        return f"{self.page}.md:{self.line}"

    @property
    def name(self):
        return f"{self.page.replace('-', '_')}_{self.line}"

    def commands(self):
        lines = self.code if self.language == "sh" else "\n".join(re.findall(r"(?m)^\$ (.*)", self.code))
        assert lines, f"{self} has no commands."
        return lines


def read_blocks(page):
    text = page.read_text()
    headings = list(re.finditer(r"(?m)^##+ (.*)", text))
    for fence in FENCE.finditer(text):
        start = fence.start("indent")
        heading = next((each for each in reversed(headings) if each.start() < start), None)
        end = next((each.start() for each in headings if each.start() > start), len(text))
        yield Block(
            page=page.stem,
            line=text.count("\n", 0, start) + 1,
            anchor=re.sub(r"[^\w -]", "", heading[1]).lower().replace(" ", "-") if heading else "top",
            section=text[heading.start() if heading else 0 : end],
            language=fence["language"],
            code=re.sub(f"(?m)^{fence['indent']}", "", fence["code"]),
            marked=bool(MARK.search(fence["before"])),
        )


BLOCKS = [block for page in PAGES for block in read_blocks(page)]


def unmarked(*languages):
    return [block for block in BLOCKS if block.language in languages and not block.marked]


def run(*command, cwd=None):
    result = subprocess.run(command, cwd=cwd, capture_output=True, text=True, timeout=300)
    assert result.returncode == 0, result.stdout + result.stderr
    return result.stdout


def test_no_block_is_overlooked():
    assert 2 * len(BLOCKS) == sum(page.read_text().count("```") for page in PAGES)
    known = SHELL | COMPILED | FILES_AND_OUTPUT
    assert [str(block) for block in BLOCKS if block.language not in known and not block.marked] == []


@pytest.fixture(scope="module")
def scratch():
    """Holds the directories of the pages, and the cluster that they share."""
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # Otherwise the clusters would outlive a TERM.
    with tempfile.TemporaryDirectory() as directory:
        os.chmod(directory, 0o755)  # PostgreSQL does not run as root.
        yield Path(directory)
        stop_cluster(Path(directory, "cluster"))


def stop_cluster(data):
    if data.exists():
        run(ROOT / "deploy/local", "down", "--data", data)


def script_of(page, blocks):
    lines = [f'. "{HERE}/setup.sh"', f"prepare {page}"]
    for block in blocks:
        if (prepare := f"prepare {page}#{block.anchor}") not in lines:
            lines.append(prepare)
        commands = block.commands()
        for pattern, replacement in REPLACEMENTS.items():
            commands = re.sub(pattern, replacement, commands)
        lines += [f"echo; echo '--- {block}'", commands]
    return "\n".join([*lines, f"prepare {page}#end"])


@pytest.mark.parametrize("page", sorted({block.page for block in unmarked(*SHELL)}))
def test_the_commands_succeed(page, scratch):
    home = scratch / page
    (home / "blocks").mkdir(parents=True)
    for block in BLOCKS:
        if block.page == page:
            (home / f"blocks/{block.anchor}.{block.language}").write_text(block.code)
    blocks = [block for block in unmarked(*SHELL) if block.page == page]
    (home / "page.sh").write_text(script_of(page, blocks))
    environment = os.environ | {"HOME": str(home), "root": str(ROOT), "scratch": str(scratch)}
    command = ["bash", "-c", "exec bash page.sh </dev/null >page.log 2>&1"]
    shell = subprocess.Popen(command, cwd=home, env=environment, start_new_session=True)
    try:
        shell.wait(400)
    finally:
        with contextlib.suppress(ProcessLookupError):
            os.killpg(shell.pid, signal.SIGTERM)
        shell.wait(60)
        stop_cluster(home / "own")
        print(log := (home / "page.log").read_text(errors="replace"))
    assert shell.returncode == 0, "A command has failed. See the end of the output."
    for block, output in zip(blocks, re.split(rf"\n--- {page}.md:\d+\n", log)[1:], strict=True):
        for status in re.findall(r"curl got the status ([45]\d\d)", output):
            assert status in block.section, f"{block} gets the status {status}, which its section does not name."


@functools.cache
def usage_of(words):
    return run(ROOT / "deploy/trivet", *words.split(), "--help")


def test_marked_blocks_use_only_known_commands_and_options():
    for block in (block for block in BLOCKS if block.marked and block.language in SHELL):
        for words, rest in TRIVET_COMMAND.findall(block.commands()):
            # For an unknown command, --help succeeds and lists the commands.
            assert not re.match(r"Usage: .* COMMAND( \[OPTIONS.*)?\n", usage_of(words)), f"{block}: trivet{words}"
            for option in re.findall(r" (--[a-z-]+)", rest):
                assert re.search(rf"{option}(?![\w-])", usage_of(words)), f"{block}: trivet{words} {option}"


def write_snippets(language, directory, file_name, source_of):
    files = []
    for block in unmarked(language):
        files.append(directory / file_name.format(block.name))
        files[-1].write_text(source_of(block))
    return files


def frame(name):
    """A frame declares the names that the pages use without introducing them."""
    return (HERE / "frames" / name).read_text()


def java_source(block):
    # A block may rely on the imports of the page's earlier blocks.
    so_far = "".join(each.code for each in unmarked("java") if each.page == block.page and each.line <= block.line)
    imports = "".join(re.findall(r"(?m)^import .*\n", so_far))
    code = re.sub(r"(?m)^import .*\n", "", block.code).strip()
    member = code if code.startswith("@") else f"void run() throws Exception {{\n{code}\n}}"
    return imports + frame("Frame.java").replace("Frame", block.name).replace("// SNIPPET", member)


def test_java_compiles(tmp_path):
    files = write_snippets("java", tmp_path, "{}.java", java_source)
    class_path = [file.read_text() for file in ROOT.glob("integrations/*/target/class-path")]
    class_path += map(str, ROOT.glob("integrations/*/target/classes"))
    run("javac", "-proc:none", "-cp", ":".join(class_path), "-d", tmp_path, *files)


def test_python_has_the_right_types(tmp_path, monkeypatch):
    def source_of(block):
        return frame("frame.py") + block.code.replace("(db, ", "(db: Trivet, ")  # mypy skips untyped parameters.

    monkeypatch.setenv("MYPYPATH", str(ROOT / "client/python/src"))
    files = write_snippets("python", tmp_path, "{}.py", source_of)
    # Without strict optionals, a guide may assume that a key exists.
    run("mypy", "--no-strict-optional", "--check-untyped-defs", "--follow-imports=silent", *files, cwd=tmp_path)


def test_typescript_compiles(tmp_path):
    client = ROOT / "client/typescript"
    tsc = client / "node_modules/.bin/tsc"
    run(tsc, cwd=client)
    (tmp_path / "node_modules").mkdir()
    (tmp_path / "node_modules/trivet-client").symlink_to(client)
    (tmp_path / "node_modules/@types").symlink_to(client / "node_modules/@types")
    (tmp_path / "frame.d.mts").write_text(frame("frame.d.mts"))
    files = write_snippets("ts", tmp_path, "{}.mts", lambda block: block.code)
    options = ["--noEmit", "--strict", "--module", "nodenext", "--target", "esnext", "--types", "node"]
    run(tsc, *options, "frame.d.mts", *files, cwd=tmp_path)
