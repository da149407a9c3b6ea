using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Changes;

internal sealed class ChangeImagesPlanner(PlannerServices services)
    : ChangePlanner<ChangeImages>(DeploymentKind.ChangeImages, "images.change")
{
    protected override void Validate(Cluster cluster, ChangeImages change)
    {
        var present = cluster.Spec.Images ?? [];
        var removed = change.Remove.Select(ImageName.Full).ToList();
        if (change is { Add: [], Remove: [] })
        {
            throw new InvalidInputException("add", ImageMessages.NoneChosen);
        }

        var unknown = removed.Except(present.Select(i => i.Name));
        InvalidInputException.ThrowIfAny([
            .. unknown.Select(n => new FieldError("remove", ImageMessages.NotInCluster(InputText.Shown(n)))),
        ]);
    }

    protected override async Task<Plan> PlanAsync(Cluster cluster, ChangeImages change, CancellationToken cancellationToken)
    {
        var present = cluster.Spec.Images ?? [];
        var removed = change.Remove.Select(ImageName.Full).ToList();
        var running = await services.Running.ReadSpecAsync(cluster, cancellationToken);
        var spec = ImageRules.With(running, present.ExceptBy(removed, i => i.Name));
        var package = await services.Joining.PackageAsync(spec, cancellationToken);
        if (change.Add.Count > 0)
        {
            if (package is null)
            {
                throw new InvalidInputException([ClusterSpecBuilder.NoPackage(spec)]);
            }

            var input = new PlanInput(cluster.Id, spec, package);
            var ofPodNetwork = await services.Joining.FindMissingImagesAsync(cluster, input, cancellationToken);
            spec = ImageRules.Add(input, change.Add, services.Images.List(), "add", ofPodNetwork);
        }

        var ofPackage = removed.Intersect(package?.Manifest.Images.Select(ImageName.Full) ?? []).ToList();
        var plan = ChangeImagesPlan.Build(new PlanInput(cluster.Id, spec, package), importsPackage: ofPackage.Count > 0);
        var replaced = present
            .Where(p => spec.Images?.Any(i => i.Name == p.Name && i.Piece != p.Piece) == true)
            .Select(p => p.Name)
            .ToList();
        var gone = removed.Except(ofPackage).ToList();
        await ImageUsers.CheckAsync(services, cluster, gone, change, cancellationToken);
        return plan with
        {
            Warning = ChangesMessages.Together(
                replaced.Count > 0 ? ImageMessages.Replaces(replaced) : null,
                gone.Count > 0 ? ImageMessages.Removes(gone) : null,
                change.Add.Count > 0 ? ImagePins.WhyUnsafe(spec) : null
            ),
        };
    }
}
