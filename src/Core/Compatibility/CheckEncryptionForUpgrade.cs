using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Compatibility;

/// <summary>Runs a stage of upgrades that keep no edits by hand. It still stops one that would lose encryption at rest.</summary>
internal sealed class CheckEncryptionForUpgrade : IStep
{
    // Prints each manifest after a line "# host COMPONENT" or "# kubeadm COMPONENT".
    private static readonly ReadCommand ReadManifests = new("manifests");

    public string Key => "upgrade-check-static-pods";

    public Message Title => CompatibilityMessages.CheckEncryption;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) => [ReadManifests.Plan(Title, ":")];

    public async Task RunAsync(StepContext context)
    {
        var output = (await context.FetchAsync(ReadManifests)).Output;
        if (HostAnswer.Read(context.Target.HostName, FileMessages.ServerManifest, output, LosesKeys))
        {
            throw context.Failure(Title, CompatibilityMessages.EncryptionLost, FailureKind.Configuration);
        }
    }

    internal static bool LosesKeys(string output)
    {
        var manifests = ("\n" + output).Split("\n# ").Select(s => s.Split('\n', 2)).ToLookup(s => s[0], s => s[^1]);
        return KeyFiles("host").Except(KeyFiles("kubeadm")).Any();

        IEnumerable<string?> KeyFiles(string source) =>
            from text in manifests[$"{source} kube-apiserver"]
            where text.Contains(EncryptionSettings.Flag, StringComparison.Ordinal)
            let pod = PodPaths.None.With(ConfigurationText.Read(text)[0])
            select pod.OnHost(pod.Flag(EncryptionSettings.Flag) ?? "");
    }
}
