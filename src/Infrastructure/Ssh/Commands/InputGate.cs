using System.Security.Cryptography;
using System.Text;

namespace ClusterPanel.Infrastructure.Ssh;

/// <summary>
/// Holds back the input of a channel until the panel's own shell has identified itself there with a random value. A startup file of the
/// login shell may start another program ("exec dash"), which would run every line of the input as a command, first of all the sudo
/// password. Therefore only a line without a secret is sent before. Another shell runs it, and its output reveals that shell.
/// </summary>
internal sealed class InputGate : IDisposable
{
    private readonly SshLogin _login;
    private readonly string _own = NewValue();
    private readonly string _other = NewValue();
    private readonly OutputStart _output;
    private readonly TaskCompletionSource _announced = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <param name="login">The login that started the shell.</param>
    /// <param name="next">Receives the output after the announcement.</param>
    public InputGate(SshLogin login, BytesReceiver next) => (_login, _output) = (login, new OutputStart(_own, next));

    /// <summary>True if the panel's shell has identified itself.</summary>
    public bool IsOpen => _output.Seen;

    /// <summary>The output before the announcement, or instead of it.</summary>
    public string Noise => _output.Noise;

    /// <summary>A command line that identifies the panel's shell and then runs another one.</summary>
    /// <param name="commandLine">The other command line.</param>
    /// <param name="hasInput">See <see cref="RootShell.Announcing"/>.</param>
    public string Announce(string commandLine, bool hasInput) => RootShell.Announcing(hasInput) + Halves(_own) + " " + commandLine;

    /// <summary>Receives the channel's output.</summary>
    /// <exception cref="Core.Hosts.HostAuthenticationException">Another program reads the input.</exception>
    public void Add(ReadOnlySpan<byte> bytes)
    {
        _output.Add(bytes);
        if (_announced.Task.IsCompleted)
        {
            return;
        }

        // Even if the panel's shell follows at once, the other program has read a part of the input.
        if (Noise.Contains(_other, StringComparison.Ordinal))
        {
            throw SudoRefusals.OtherProgram(_login, null);
        }

        if (IsOpen)
        {
            _announced.TrySetResult();
        }
    }

    /// <summary>Blocks the thread that writes the input until the rest of it may be sent.</summary>
    /// <exception cref="OperationCanceledException">The command has ended or was canceled.</exception>
    public void Pass(Stream input)
    {
        input.Write(Encoding.ASCII.GetBytes($"printf '%s%s\\n' {Halves(_other)}; exit\n"));
        _announced.Task.GetAwaiter().GetResult();
    }

    /// <summary>Releases the thread that waits in <see cref="Pass"/>.</summary>
    public void Dispose() => _announced.TrySetCanceled();

    private static string NewValue() => Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(16));

    // In two parts, so that a shell that echoes its input prints neither value.
    private static string Halves(string value) => $"{value[..16]} {value[16..]}";
}
