using System.Globalization;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Preflight;

/// <summary>A process that listens on a port which Kubernetes needs.</summary>
/// <param name="Port">The TCP port.</param>
/// <param name="ProcessId">ID of the process.</param>
/// <param name="Unit">Its systemd service, or null.</param>
/// <param name="Program">Name of its program.</param>
internal sealed record PortListener(int Port, int ProcessId, string? Unit, string Program)
{
    private const int MaxLineLength = 300;

    /// <summary>The command that finds them. It searches all open files, so it only runs for ports that are taken.</summary>
    public static HostCommand Command(IEnumerable<int> ports) =>
        new(
            PreflightMessages.FindListeners,
            ShellScript.Text("find-listeners", ("PORTS", string.Join(' ', ports))),
            TimeSpan.FromMinutes(1)
        );

    /// <summary>Parses the command's output. It skips invalid lines, because the check fails with or without a name.</summary>
    public static IReadOnlyList<PortListener> Parse(CommandResult result) =>
        [
            .. result
                .Redactor.Clean(result.Output)
                .Split('\n')
                .Take(HostFactsScript.Ports.Count)
                .Where(line => line.Length <= MaxLineLength)
                .Select(line =>
                    line.Split(' ', 5) is ["listener", var port, var id, var unit, var program]
                    && int.TryParse(port, CultureInfo.InvariantCulture, out var number)
                    && int.TryParse(id, CultureInfo.InvariantCulture, out var process)
                        ? new PortListener(number, process, unit == "-" ? null : unit, program)
                        : null
                )
                .OfType<PortListener>(),
        ];
}
