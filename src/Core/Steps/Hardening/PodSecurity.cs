using System.Text.RegularExpressions;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>Asks a running cluster what Pod Security means for its namespaces.</summary>
internal static partial class PodSecurity
{
    /// <summary>The first minor version of Kubernetes that has Pod Security by default.</summary>
    public const int FirstMinor = 23;

    private const int MaxLines = 5000;
    private const int LongestLine = 400;

    /// <summary>Prints a line for each kind of running pod that the level baseline would refuse.</summary>
    public static string RefusedScript { get; } =
        ShellScript.Text(
            "baseline-violations",
            ("KUBECTL", KubeadmText.Kubectl),
            ("NAMESPACES", string.Join(',', HardenedSettings.ExemptNamespaces.Select(n => $"metadata.name!={n}")))
        );

    /// <summary>Prints a line for each namespace that allows privileged pods.</summary>
    public static string PrivilegedScript { get; } = ShellScript.Text("privileged-namespaces", ("KUBECTL", KubeadmText.Kubectl));

    /// <exception cref="HostException">The script has failed, or its output is invalid.</exception>
    public static IReadOnlyList<string> Lines(ClusterMember master, CommandResult result)
    {
        if (!result.Succeeded)
        {
            throw new CommandFailedException(master.HostName, HardeningMessages.ReadPods, result.ExitCode, result.LastLine);
        }

        var lines = result
            .Output.Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => result.Redactor.Clean(HostAnswer.Text("pod", line, LongestLine)));
        return HostAnswer.Read(master.HostName, HardeningMessages.Pods, () => HostAnswer.List("pods", lines, MaxLines));
    }

    /// <summary>The namespaces in the output of <see cref="PrivilegedScript"/>. Scripts can contain these names.</summary>
    public static IReadOnlyList<string> Namespaces(ClusterMember master, CommandResult result) =>
        [.. Lines(master, result).Where(IsNamespace)];

    public static bool IsNamespace(string name) => NamespacePattern().IsMatch(name);

    [GeneratedRegex(@"^[a-z0-9][-a-z0-9]{0,62}\z", RegexOptions.CultureInvariant)]
    private static partial Regex NamespacePattern();
}
