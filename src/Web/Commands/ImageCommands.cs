using System.CommandLine;
using ClusterPanel.Web.Api;

namespace ClusterPanel.Web.Commands;

/// <summary><c>clusterpanel images</c>: the owner's images, for nodes without a registry.</summary>
internal sealed class ImageCommands(ClientCommands commands)
{
    private readonly Flags _flags = commands.Flags;
    private readonly Argument<string[]> _names = new("NAME") { Description = "Images of the cluster", Arity = ArgumentArity.OneOrMore };
    private readonly Argument<string> _file = new("FILE") { Description = "From images save, docker save, podman save or ctr" };

    /// <summary>Brings archives to the panel, and returns the names of their images.</summary>
    public static async Task<List<string>> UploadAsync(PanelClient api, string what, params IEnumerable<string> paths)
    {
        List<string> names = [];
        foreach (var path in paths)
        {
            var file = await FileUpload.OpenAsync(api, what, path);
            var body = new ImagesApi.UploadedImages(await file.SendAsync(), file.Sha256);
            var images = await Terminal.WaitAsync("Checking the archive…", api.PostAsync<List<ImageAnswer>>("/images", body));
            images.ForEach(i => Terminal.Say($"  {i.Name} ({i.Architecture})"));
            names.AddRange(images.Select(i => i.Name));
        }

        return [.. names.Distinct()];
    }

    public Command Create() =>
        new("images", "Bring your own images to nodes without a registry")
        {
            commands.New(
                "load",
                "Load the images of an archive into all nodes",
                [_file, _flags.Cluster, .. _flags.OfChanges],
                LoadAsync,
                "images load shop.tar"
            ),
            commands.New(
                "upload",
                "Only bring them to the panel, for a cluster file",
                [_file],
                s => UploadAsync(s.Api, "FILE", s.Line.GetRequiredValue(_file)),
                "images upload shop.tar"
            ),
            commands.New("list", "List the images that were loaded into a cluster", [_flags.Cluster], ListAsync, "images list"),
            commands.New(
                "remove",
                "Remove images from all nodes",
                [_names, _flags.Cluster, .. _flags.OfChanges],
                RemoveAsync,
                "images remove shop:1.0"
            ),
        };

    private static async Task<string> RouteAsync(Session session) => $"/clusters/{(await session.ClusterAsync()).Id}/images";

    private static async Task ListAsync(Session session) =>
        Terminal.PrintTable(
            "NAME SIZE UPLOADED",
            (await session.Api.GetAsync<List<ImageAnswer>>(await RouteAsync(session))).Select(i =>
                new object[] { i.Name, $"{(i.Size >> 20) + 1}Mi", i.UploadedAt }
            )
        );

    private async Task LoadAsync(Session session) =>
        await session.ChangeAsync(
            await RouteAsync(session),
            new { add = await UploadAsync(session.Api, "FILE", session.Line.GetRequiredValue(_file)) }
        );

    private async Task RemoveAsync(Session session) =>
        await session.ChangeAsync(
            await RouteAsync(session),
            new { remove = session.Line.GetRequiredValue(_names), accept = session.Accepted }
        );
}
