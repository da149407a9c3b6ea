using System.Formats.Tar;
using System.IO.Compression;
using ClusterPanel.Builder;
using ClusterPanel.Builder.Parts;
using ClusterPanel.Core;
using ClusterPanel.Core.Builds;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Infrastructure.Builds;

/// <summary>Makes the builder's request from an order. That names the owner's files by path, so they are put into a folder.</summary>
internal sealed class OrderFiles(string folder)
{
    private const string Network = "pod-network.yaml";
    private static readonly string[] ProgramsOfVersion = ["kubeadm", "kubelet", "kubectl", "crictl"];

    /// <exception cref="InvalidInputException">A field of the order is invalid.</exception>
    public void Check(BuildOrder order)
    {
        var request = Write(order);
        try
        {
            PackageBuild.Check(request);
        }
        catch (InvalidInputException e)
        {
            var field = e.Errors[0].Field switch
            {
                "arch" => "architecture",
                "with" => "versions",
                "image" => "images",
                "pod-network" => "podNetworkManifest",
                "add-on" => "addOnManifests",
                var same => same,
            };
            throw new InvalidInputException(
                field,
                e.Errors[0].Message.WithText(e.Message.Replace($"{folder}/", "", StringComparison.Ordinal))
            );
        }
    }

    public BuildRequest Write(BuildOrder order)
    {
        var isKnown = order.PodNetwork is BuildRequest.Calico or BuildRequest.Flannel or BuildRequest.NoNetwork;
        if (order.PodNetwork is not null && (!isKnown || order.PodNetworkManifest is not null))
        {
            throw new InvalidInputException("podNetwork", BuildRunMessages.PodNetworkUnknown);
        }

        if (order.AddOns.Except(BuildRequest.KnownAddOns).Any())
        {
            throw new InvalidInputException("addOns", BuildRunMessages.AddOnUnknown);
        }

        if (order.AddOnManifests.Keys.FirstOrDefault(n => !PartList.IsFileName(n) || order.AddOns.Contains(n)) is { } name)
        {
            throw new InvalidInputException("addOnManifests", BuildRunMessages.AddOnNameInvalid(InputText.Shown(name)));
        }

        if (order is { BasedOn: not null, WithoutAddOns: [_, ..] })
        {
            throw new InvalidInputException("withoutAddOns", BuildRunMessages.BasisKeepsAddOns);
        }

        var request = new BuildRequest(order.Version, order.Architecture!)
        {
            PodNetwork = order.PodNetworkManifest is { } manifest
                ? Put(Network, manifest)
                : order.PodNetwork ?? (order.BasedOn is null ? BuildRequest.Calico : BuildRequest.NoNetwork),
            AddOns = [.. order.AddOns, .. order.AddOnManifests.Select(a => Put($"addons/{a.Key}.yaml", a.Value))],
            Images = order.Images,
            Versions = order.Versions,
        };
        return order.BasedOn is null ? request.WithDefaults(order.WithoutAddOns, "withoutAddOns") : request;
    }

    /// <summary>Adds what a package has beside Kubernetes and its runtime, unless the order has its own.</summary>
    public async Task<BuildRequest> AddAsync(
        BuildRequest request,
        BuildOrder order,
        OfflinePackage basis,
        CancellationToken cancellationToken
    )
    {
        var network =
            order is { PodNetwork: null, PodNetworkManifest: null } && basis.Manifest.CniManifests is [var first, ..] ? first : null;
        await using var tar = new TarReader(new GZipStream(File.OpenRead(basis.Path), CompressionMode.Decompress));
        while (await tar.GetNextEntryAsync(copyData: false, cancellationToken) is { } entry)
        {
            request = entry.Name.Split('/').Where(s => s is not ("" or ".")).ToArray() switch
            {
                [.., var name] when entry.DataStream is null || !PartList.IsFileName(Path.GetFileNameWithoutExtension(name)) => request,
                ["kube", .. var path] when string.Join('/', path) == network => request with
                {
                    PodNetwork = await TakeAsync(entry, Network),
                    OwnNetworkName = Path.GetFileNameWithoutExtension(entry.Name),
                },
                ["kube", "bin", var name] when !ProgramsOfVersion.Contains(name) => request with
                {
                    Programs = [.. request.Programs, await TakeAsync(entry, $"bin/{name}")],
                },
                ["kube", "addons", var name] when Lacks(name) => request with
                {
                    AddOns = [.. request.AddOns, await TakeAsync(entry, $"addons/{name}")],
                },
                _ => request,
            };
        }

        // Nodes that join after an upgrade get only the images of the new package.
        var images = basis.Manifest.Images.Where(i => !i.Contains("sha256:", StringComparison.Ordinal) && !KubeadmImages.IsOneOf(i));
        return request with { Images = [.. request.Images, .. images] };

        bool Lacks(string addOn) =>
            Path.GetExtension(addOn) is ".yaml" or ".yml"
            && !request.AddOns.Select(Path.GetFileNameWithoutExtension).Contains(Path.GetFileNameWithoutExtension(addOn));

        async Task<string> TakeAsync(TarEntry entry, string name)
        {
            await using var file = File.Create(PathOf(name));
            await entry.DataStream!.CopyToAsync(file, cancellationToken);
            return file.Name;
        }
    }

    private string Put(string name, string text)
    {
        File.WriteAllText(PathOf(name), text);
        return PathOf(name);
    }

    private string PathOf(string name)
    {
        var path = Path.Combine(folder, name);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        return path;
    }
}
