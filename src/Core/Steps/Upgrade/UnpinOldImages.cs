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
internal sealed class UnpinOldImages : IStep
{
    private const int MaxImages = 100_000;
    private const int MaxLength = 1024;

    private static readonly ReadCommand ListPins = new("pins");
    private static readonly ReadCommand ListUsed = new("used");
    private static readonly ChangeCommand Unpin = new("unpin");

    public string Key => "unpin-images";

    public Message Title => UpgradeStepMessages.UnpinOldImagesTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            ListPins.Plan(UpgradeStepMessages.ListPins, ImagePins.List),
            ApiReady.Plan(input.Spec).OnAnyMaster(),
            ListUsed
                .Plan(
                    UpgradeStepMessages.ListUsedImages,
                    $"{KubeadmText.Kubectl} get daemonsets,deployments,statefulsets,cronjobs -A -o 'jsonpath={{.items[*].spec..image}}'"
                )
                .OnAnyMaster(),
            Unpin.Plan(UpgradeStepMessages.UnpinImages, ImagePins.Unpin, input: UpgradeStepMessages.ImageNames),
        ];

    public async Task RunAsync(StepContext context)
    {
        var kept = context.Input.Package.Manifest.Images.Select(ImageName.Full).Concat(context.Spec.Images?.Select(i => i.Name) ?? []);
        var old = (await ReadAsync(ListPins, context.Target)).Except(kept).ToList();
        if (old.Count > 0)
        {
            old = [.. old.Except(await ReadAsync(ListUsed, await context.HealthyControlPlaneAsync()))];
        }

        if (old.Count == 0)
        {
            await context.SayAsync(HostStepMessages.AlreadyUpToDate);
            return;
        }

        await context.ChangeAsync(Unpin, input: Encoding.UTF8.GetBytes(string.Join('\n', old) + "\n"));
        if ((await ReadAsync(ListPins, context.Target)).FirstOrDefault(old.Contains) is { } left)
        {
            throw new CommandFailedException(context.Target.HostName, HostStepMessages.ChangeHadNoEffect, 1, [left]);
        }

        async Task<IReadOnlyList<string>> ReadAsync(ReadCommand list, ClusterMember on) =>
            HostAnswer.Read(on.HostName, UpgradeStepMessages.ImageList, (await context.FetchAsync(list, on)).Output, Parse);
    }

    // Users of the cluster choose the names in workloads. An impossible one must not stop an upgrade.
    public static IReadOnlyList<string> Parse(string output) =>
        [
            .. output
                .Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries)
                .Where(name => name.Length <= MaxLength && !name.Any(char.IsControl))
                .Distinct()
                .Take(MaxImages)
                .Select(ImageName.Full),
        ];
}
