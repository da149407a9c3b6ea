# Usage: smtp-server.py FOLDER StartTls|Tls|None. Reads server.pem and password from the folder, and writes each mail into it.
# Prints its port, and runs until its input is closed.
import asyncio
import pathlib
import ssl
import sys
import time

from aiosmtpd.smtp import SMTP, AuthResult

folder, security = pathlib.Path(sys.argv[1]), sys.argv[2]
tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
tls.load_cert_chain(folder / "server.pem")


class Mailbox:
    async def handle_RCPT(self, server, session, envelope, address, options):
        refusal = {"gone": "550 No such user", "later": "451 Greylisted"}.get(address.split("@")[0])
        envelope.rcpt_tos += [] if refusal else [address]
        return refusal or "250 OK"

    async def handle_DATA(self, server, session, envelope):
        if b"SPAM" in envelope.content:
            return "554 Looks like spam"
        (folder / "new").write_bytes(f"X-Envelope-To: {' '.join(envelope.rcpt_tos)}\r\n".encode() + envelope.content)
        (folder / "new").rename(folder / f"{time.time_ns()}.eml")
        return "250 OK"


def check(server, session, envelope, mechanism, user):
    return AuthResult(success=(user.login, user.password) == (b"panel", (folder / "password").read_bytes()), handled=False)


def session():
    strict = dict(tls_context=tls, require_starttls=True, auth_required=True)
    return SMTP(Mailbox(), hostname="localhost", authenticator=check, **strict if security == "StartTls" else dict(auth_require_tls=False))


async def main():
    server = await asyncio.get_running_loop().create_server(session, "127.0.0.1", 0, ssl=tls if security == "Tls" else None)
    print(server.sockets[0].getsockname()[1], flush=True)
    await asyncio.to_thread(sys.stdin.read)


asyncio.run(main())
