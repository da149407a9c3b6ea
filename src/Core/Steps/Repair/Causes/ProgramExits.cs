using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>The part of a node's reading that finds the programs that should run, and do not.</summary>
internal static class ProgramExits
{
    private const int LongestText = 400;

    public static string Script(ClusterSpec spec, ClusterMember member) =>
        ShellScript.Text(
            "node-exits",
            ("RUNTIME", ContainerRuntimes.Of(spec).Unit),
            ("PROGRAM", ContainerRuntimes.Of(spec).Unit + "d*"),
            ("STATIC_PODS", member.Role == NodeRole.ControlPlane ? string.Join(' ', RenewableCertificate.Components) : "")
        );

    /// <summary>In the order in which one can cause the next.</summary>
    public static IReadOnlyList<ProgramExit> Parse(ClusterSpec spec, ClusterMember member, ILookup<string, string> lines) =>
        [
            .. from program in (string[])[ContainerRuntimes.Of(spec).Unit, "kubelet", .. RenewableCertificate.Components]
            from line in lines["exits"].Select(l => l.Split(' ', 2)).Where(w => w[0] == program).Take(1)
            select new ProgramExit(member, program, Text(line.ElementAtOrDefault(1) ?? "")),
        ];

    private static string Text(string value) => HostAnswer.Text(CauseMessages.Cause, value, LongestText);
}
