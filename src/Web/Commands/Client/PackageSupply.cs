using ClusterPanel.Core.Packages;
using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Commands;

/// <summary>Brings packages to the panel: from this computer, from a URL, or by a build.</summary>
internal sealed class PackageSupply(PanelClient api)
{
    private readonly TransferLines _progress = new(Console.Error, TimeProvider.System);

    public async Task<PackageAnswer?> BringAsync(string? source) =>
        source is null ? null
        : source.Contains("://", StringComparison.Ordinal) ? await DownloadAsync(source)
        : await UploadAsync(source);

    public async Task<PackageAnswer> BuildAsync(BuildBody order)
    {
        Terminal.Say($"Building a package of Kubernetes {order.Version}…");
        var build = await api.PostAsync<BuildAnswer>("/packages/builds", order);
        while (build.Status is not (BuildStatus.Succeeded or BuildStatus.Failed))
        {
            await api.PauseAsync();
            build = await api.WatchAsync<BuildAnswer>($"/packages/builds/{build.Id}");
            build.Downloads.ToList().ForEach(d => _progress.Show(new(d.Name, d.Received, d.Size, d.BytesPerSecond, null)));
        }

        if (build.Warning is { } warning)
        {
            Terminal.Say($"Note: {warning}");
        }

        return build.PackageId is { } id
            ? await api.GetAsync<PackageAnswer>($"/packages/{id}")
            : throw new CommandException(
                api.Temporary is null
                    ? $"{build.Problem}\nChoose mirrors at {api.Url}/packages/sources, or bring a package."
                    : $"{build.Problem}\nBring a package with --pkg-url. To make one from mirrors: clusterpanel package build --help"
            );
    }

    public async Task<PackageAnswer?> FindAsync(Predicate<PackageAnswer> fits) =>
        (await api.ListAsync<PackageAnswer>("/packages")).Find(p => p.Obstacle is null && fits(p));

    private async Task<PackageAnswer> UploadAsync(string path)
    {
        var file = await FileUpload.OpenAsync(api, "--pkg-url", path);
        return await FindAsync(p => p.Sha256 == file.Sha256)
            ?? await api.PostAsync<PackageAnswer>($"/packages/incoming/{await file.SendAsync()}/finish", new { file.Sha256 });
    }

    private async Task<PackageAnswer> DownloadAsync(string address)
    {
        var name = PackageAddress.Parse(address, "address").FileName;
        if (await FindAsync(p => p.FileName == name) is { } known)
        {
            Terminal.Say($"Using the registered {name} (SHA-256 {known.Sha256}). To download it again, remove it from the panel.");
            return known;
        }

        Terminal.Say($"The panel downloads {name}…");
        var id = (await api.PostAsync<IncomingAnswer>("/packages/incoming", new { address })).Id;
        while ((await api.WatchAsync<List<IncomingAnswer>>("/packages/incoming")).Find(i => i.Id == id) is { } download)
        {
            await (download.Stopped ? throw new CommandException($"--pkg-url: {download.Problem}") : api.PauseAsync());
        }

        return await FindAsync(p => p.FileName == name) ?? throw new CommandException("--pkg-url: The download was canceled.");
    }
}
