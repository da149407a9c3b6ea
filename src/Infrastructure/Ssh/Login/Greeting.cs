using System.Net.Sockets;
using System.Text;

namespace ClusterPanel.Infrastructure.Ssh;

/// <summary>
/// What a port says to a new connection. If a host hangs up instead of greeting, SSH.NET does not reveal the text, in which OpenSSH states
/// its reason.
/// </summary>
internal sealed record Greeting(string Text)
{
    // The longest greeting of an SSH server has 255 characters (RFC 4253 §4.2). Other lines may precede it.
    private const int MaxLength = 1024;
    private static readonly byte[] Own = "SSH-2.0-ClusterPanel\r\n"u8.ToArray();

    /// <summary>Nothing was heard.</summary>
    public static Greeting None { get; } = new("");

    /// <summary>True if sshd blocks the panel's address for a time (PerSourcePenalties). Since OpenSSH 9.8 also for MaxStartups.</summary>
    public bool IsPenalty => FirstLine == "Not allowed at this time";

    /// <summary>True if sshd accepts no connection at the moment.</summary>
    public bool IsBusy => IsPenalty || FirstLine == "Exceeded MaxStartups";

    /// <summary>True if an SSH server responded.</summary>
    public bool IsSshServer => IsBusy || IsSsh(Text);

    /// <summary>True if another program than an SSH server responded.</summary>
    public bool IsOtherProgram => FirstLine.Length > 0 && !IsSshServer;

    /// <summary>The first line of the text.</summary>
    public string FirstLine => Text.Split('\n', 2)[0].Trim();

    /// <summary>Connects and reads the text.</summary>
    public static async Task<Greeting> ReadAsync(
        string address,
        int port,
        TimeSpan timeout,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        using var limit = new CancellationTokenSource(timeout, time);
        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(limit.Token, cancellationToken);
        var text = "";
        try
        {
            using var client = new TcpClient();
            await client.ConnectAsync(address, port, cancellation.Token);
            await using var stream = client.GetStream();

            // Most other programs respond only to a request.
            await stream.WriteAsync(Own, cancellation.Token);
            var buffer = new byte[MaxLength];
            int count;
            while (text.Length < MaxLength && !IsSsh(text) && (count = await stream.ReadAsync(buffer, cancellation.Token)) > 0)
            {
                text += Encoding.Latin1.GetString(buffer, 0, count);
            }
        }
        catch (Exception e)
            when (e is SocketException or IOException || (e is OperationCanceledException && !cancellationToken.IsCancellationRequested))
        {
            // The text counts that arrived before.
        }

        return new Greeting(text);
    }

    private static bool IsSsh(string text) => text.Split('\n').Any(l => l.StartsWith("SSH-", StringComparison.Ordinal));
}
