using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Changes;

internal sealed class ChangeImagesPlanner(PlannerServices services)
    : ChangePlanner<ChangeImages>(DeploymentKind.ChangeImages, "images.change")
{
    protected override async Task<Plan> PlanAsync(Cluster cluster, ChangeImages change, CancellationToken cancellationToken)
    {
        var (present, removed) = (cluster.Spec.Images ?? [], change.Remove.Select(ImageName.Full).ToList());
        InvalidInputException.ThrowIfAny([
            .. change is { Add: [], Remove: [] } ? [new FieldError("add", ImageMessages.NoneChosen)] : Array.Empty<FieldError>(),
            .. removed
                .Except(present.Select(i => i.Name))
                .Select(n => new FieldError("remove", ImageMessages.NotInCluster(InputText.Shown(n)))),
        ]);
        var spec = ImageRules.With(
            await services.Running.ReadSpecAsync(cluster, cancellationToken),
            present.ExceptBy(removed, i => i.Name)
        );
        var package = await services.Joining.PackageAsync(spec, cancellationToken);
        if (change.Add.Count > 0)
        {
            var input = new PlanInput(cluster.Id, spec, package ?? throw new InvalidInputException([ClusterSpecBuilder.NoPackage(spec)]));
            var ofPodNetwork = await services.Joining.FindMissingImagesAsync(cluster, input, cancellationToken);
            spec = ImageRules.Add(input, change.Add, services.Images.List(), "add", ofPodNetwork);
        }

        var ofPackage = removed.Intersect(package?.Manifest.Images.Select(ImageName.Full) ?? []).ToList();
        var plan = ChangeImagesPlan.Build(new PlanInput(cluster.Id, spec, package), importsPackage: ofPackage.Count > 0);
        var replaced = present.Where(p => spec.Images?.Any(i => i.Name == p.Name && i.Piece != p.Piece) == true).Select(p => p.Name);
        return plan with
        {
            Warning = ChangesMessages.Together(
                replaced.ToList() is [_, ..] some ? ImageMessages.Replaces(some) : null,
                removed.Except(ofPackage).ToList() is [_, ..] gone ? ImageMessages.Removes(gone) : null,
                change.Add.Count > 0 ? ImagePins.WhyUnsafe(spec) : null
            ),
        };
    }
}
