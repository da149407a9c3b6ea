using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Lets kubelet collect the images of previous packages. Those of workloads stay pinned, because an upgrade replaces neither the pod
/// network nor add-ons, and their pods can move to any node.
/// </summary>
public sealed class UnpinOldImages : IStep
{
    private const string PinsKey = "pins",
        UsedKey = "used",
        UnpinKey = "unpin";
    private const int MaximumImages = 100_000;
    private const int MaximumLength = 1024;

    /// <inheritdoc/>
    public string Key => "unpin-images";

    /// <inheritdoc/>
    public Message Title => UpgradeStepMessages.UnpinOldImagesTitle;

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            PlannedCommand.Read(PinsKey, UpgradeStepMessages.ListPins, ImagePins.List),
            ApiReady.Command(input.Spec.ApiServerPort),
            PlannedCommand.Read(
                UsedKey,
                UpgradeStepMessages.ListUsedImages,
                $"{KubeadmText.Kubectl} get daemonsets,deployments,statefulsets,cronjobs -A -o 'jsonpath={{.items[*].spec..image}}'"
            ) with
            {
                OnControlPlane = true,
            },
            PlannedCommand.Change(UnpinKey, UpgradeStepMessages.UnpinImages, ImagePins.Unpin) with
            {
                Input = UpgradeStepMessages.ImageNames,
            },
        ];

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken)
    {
        var old = (await ReadAsync(PinsKey, context.Target)).Except(context.Input.Package.Manifest.Images.Select(ImageName.Full)).ToList();
        if (old.Count > 0)
        {
            old = [.. old.Except(await ReadAsync(UsedKey, await context.HealthyControlPlaneAsync(cancellationToken)))];
        }

        if (old.Count == 0)
        {
            await context.SayAsync(HostStepMessages.AlreadyUpToDate, cancellationToken);
            return;
        }

        await context.ChangeAsync(UnpinKey, cancellationToken, input: Encoding.UTF8.GetBytes(string.Join('\n', old) + "\n"));
        if ((await ReadAsync(PinsKey, context.Target)).FirstOrDefault(old.Contains) is { } left)
        {
            throw new CommandFailedException(context.Target.HostName, HostStepMessages.ChangeHadNoEffect, 1, [left]);
        }

        async Task<IReadOnlyList<string>> ReadAsync(string key, ClusterMember on) =>
            HostAnswer.Read(
                on.HostName,
                UpgradeStepMessages.ImageList,
                (await context.FetchAsync(key, cancellationToken, on)).Output,
                Parse
            );
    }

    // Users of the cluster choose the names in workloads. An impossible one must not stop an upgrade.
    internal static IReadOnlyList<string> Parse(string output) =>
        [
            .. output
                .Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries)
                .Where(name => name.Length <= MaximumLength && !name.Any(char.IsControl))
                .Distinct()
                .Take(MaximumImages)
                .Select(ImageName.Full),
        ];
}
