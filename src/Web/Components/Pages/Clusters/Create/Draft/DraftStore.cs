using System.Security.Cryptography;
using System.Text.Json;
using Microsoft.AspNetCore.Components.Server.ProtectedBrowserStorage;
using Microsoft.JSInterop;

namespace ClusterPanel.Web.Components.Pages.Clusters.Create;

/// <summary>Keeps the draft in the browser's tab. It is encrypted for one user, so the next one in that tab starts anew.</summary>
internal sealed class DraftStore(ProtectedSessionStorage storage, string? user)
{
    private const string Key = "cluster-draft";

    // A draft that does not fit into one message would end the connection at every visit.
    private const int MaxLength = 2_000_000;

    private string? _saved;
    private CreateClusterModel? _discarded;

    // Another version of the panel may have other fields.
    private string Purpose => $"{Key} {typeof(ClusterDraft).Assembly.GetName().Version} {user}";

    public async Task<ClusterDraft?> ReadAsync()
    {
        try
        {
            _saved = (await storage.GetAsync<string>(Purpose, Key)).Value;
            return _saved is null ? null : JsonSerializer.Deserialize<ClusterDraft>(_saved);
        }
        catch (Exception e) when (e is CryptographicException or JsonException || IsOfBrowser(e))
        {
            return null;
        }
    }

    public Task SaveAsync(CreateClusterModel model) =>
        model == _discarded ? Task.CompletedTask : WriteAsync(JsonSerializer.Serialize(ClusterDraft.Of(model)));

    /// <summary>Deletes the draft, and does not save this model again.</summary>
    public Task DiscardAsync(CreateClusterModel model)
    {
        _discarded = model;
        return WriteAsync(null);
    }

    private static bool IsOfBrowser(Exception e) => e is JSException or JSDisconnectedException or OperationCanceledException;

    private async Task WriteAsync(string? json)
    {
        if (json == _saved)
        {
            return;
        }

        _saved = json;
        try
        {
            await (json is { Length: <= MaxLength } ? storage.SetAsync(Purpose, Key, json) : storage.DeleteAsync(Key));
        }
        catch (Exception e) when (IsOfBrowser(e))
        {
            // The wizard also works in a browser that stores nothing. The next edit tries again.
            _saved = "";
        }
    }
}
