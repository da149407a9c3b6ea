"""Usage: visitor.py GATEWAY. Serves on port 8080, sends itself unusual requests through the gateway, and prints the results."""
import concurrent.futures
import http.client
import http.server
import ssl
import sys
import threading
import time

gateway = sys.argv[1]
posts: list[str] = []
tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
tls.check_hostname, tls.verify_mode = False, ssl.CERT_NONE


class Backend(http.server.BaseHTTPRequestHandler):
    def answer(self, text: str) -> None:
        self.send_response(200)
        self.end_headers()
        self.wfile.write(text.encode())

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"]))
        if self.path.endswith("/crash"):
            posts.append(body.decode())
        else:
            self.answer(str(len(body)))

    def do_GET(self) -> None:
        if self.headers["Upgrade"]:
            self.wfile.write(b"HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n")
            self.wfile.write(self.rfile.readline())
        else:
            time.sleep(5)
            self.answer("late")

    def log_message(self, *_: object) -> None:
        pass


def crash(connection: http.client.HTTPConnection) -> str:
    # Every second one is first sent to the endpoint that does not exist.
    orders = [f"{connection.port}-{number}" for number in range(6)]
    for order in orders:
        connection.request("POST", "/visitor/crash", order)
        connection.getresponse().read()
    return f"each POST arrived {set(posts.count(order) for order in orders)}"


def slow(connection: http.client.HTTPConnection) -> str:
    connection.request("GET", "/visitor/slow")
    return f"the slow answer is {connection.getresponse().read().decode()}"


def upload(connection: http.client.HTTPConnection) -> str:
    connection.putrequest("POST", "/visitor/upload")
    connection.putheader("Content-Length", "7000000")
    connection.endheaders()
    for _ in range(70):
        connection.send(b"x" * 100_000)
        time.sleep(1)
    return f"the upload has {connection.getresponse().read().decode()} bytes"


def websocket(connection: http.client.HTTPConnection) -> str:
    connection.request("GET", "/visitor/socket", headers={"Connection": "Upgrade", "Upgrade": "websocket"})
    stream = connection.sock.makefile("rb")
    while stream.readline().strip():
        pass
    time.sleep(3)
    connection.sock.sendall(b"echo\n")
    return f"the WebSocket says {stream.readline().decode().strip()}"


server = http.server.ThreadingHTTPServer(("", 8080), Backend)
threading.Thread(target=server.serve_forever, daemon=True).start()
with concurrent.futures.ThreadPoolExecutor(8) as pool:
    trials = [
        pool.submit(trial, connection)
        for trial in (crash, slow, upload, websocket)
        for connection in (http.client.HTTPConnection(gateway, timeout=20), http.client.HTTPSConnection(gateway, timeout=20, context=tls))
    ]
    print("\n".join(trial.result() for trial in trials))
