using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;

namespace ClusterPanel.Infrastructure.Tests.Persistence;

/// <summary>A separate PgBouncer in front of a PostgreSQL server on loopback. Ends with this process, for any reason.</summary>
internal sealed class PgBouncer : IAsyncDisposable
{
    private const string Program = "/usr/sbin/pgbouncer";

    // Like PostgresServer: the shell waits at a pipe, which the kernel closes even if this process is killed.
    private const string Script = """
        d=$(mktemp -d)
        trap 'kill "$p" 2>/dev/null; rm -rf "$d"' EXIT
        printf '"postgres" ""\n' > "$d/users"
        printf '%s\n' '[databases]' "* = host=127.0.0.1 port=$2" '[pgbouncer]' 'listen_addr = 127.0.0.1' "listen_port = $3" \
          'unix_socket_dir =' 'auth_type = trust' "auth_file = $d/users" "pool_mode = $4" 'default_pool_size = 5' \
          'ignore_startup_parameters = extra_float_digits' > "$d/ini"
        "$1" -q "$d/ini" 2>"$d/log" & p=$!
        echo started
        read -r _
        """;

    private readonly Process _process;

    private PgBouncer(Process process, int port)
    {
        _process = process;
        Port = port;
    }

    public static bool IsInstalled => File.Exists(Program);

    public int Port { get; }

    /// <param name="server">Port of the PostgreSQL server behind it.</param>
    /// <param name="mode">Its <c>pool_mode</c>.</param>
    public static async Task<PgBouncer> StartAsync(int server, string mode)
    {
        var port = FreePort();
        string[] command = ["sh", "-c", Script, "sh", Program, Text(server), Text(port), mode];

        // PgBouncer refuses to run as root too.
        string[] prefix = Environment.UserName == "root" ? ["runuser", "-u", "postgres", "--"] : [];
        string[] all = [.. prefix, .. command];
        var process = Process.Start(
            new ProcessStartInfo(all[0], all[1..])
            {
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                WorkingDirectory = "/",
            }
        )!;
        Assert.Equal("started", await process.StandardOutput.ReadLineAsync());
        return new PgBouncer(process, port);
    }

    public async ValueTask DisposeAsync()
    {
        _process.StandardInput.Close();
        await _process.WaitForExitAsync();
        _process.Dispose();
    }

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);

    private static int FreePort()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return ((IPEndPoint)listener.LocalEndpoint).Port;
    }
}
