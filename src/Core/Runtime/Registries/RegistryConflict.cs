using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Runtime;

/// <summary>Why a host cannot get the registries of the settings.</summary>
/// <param name="Text">The cause, and what to do.</param>
/// <param name="IsOfRuntime">True if it ends when the panel installs or reconfigures the runtime.</param>
internal sealed record RegistryConflict(Message Text, bool IsOfRuntime = false)
{
    /// <summary>Compares a host that has not joined. It gets no passwords yet.</summary>
    public static HostCommand Command(IRegistryConfiguration runtime, IReadOnlyList<Registry> registries) =>
        new(
            RegistryMessages.Compare,
            ShellScript.Text("registries-state", ("FUNCTIONS", runtime.Functions(registries))),
            TimeSpan.FromSeconds(30)
        )
        {
            Input = Encoding.UTF8.GetBytes(
                string.Concat(registries.Where(r => r.User is not null).Select(r => $"{runtime.Server(r)} unknown\n"))
            ),
        };

    /// <summary>Parses the line of <c>registries-state.sh</c>. Null if it names no conflict.</summary>
    public static RegistryConflict? Parse(string line) =>
        line.Split(' ', 2) switch
        {
            ["owned", var what] => new(RegistryMessages.OwnedByOthers(what)),
            ["hides", var folder] => new(RegistryMessages.HidesDefault(folder)),
            ["foreign", var what] => new(RegistryMessages.RuntimeForeign(what), IsOfRuntime: true),
            _ => null,
        };
}
