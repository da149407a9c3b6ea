using System.Buffers.Text;
using System.Text;
using Microsoft.AspNetCore.Components.Server.ProtectedBrowserStorage;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.JSInterop;

namespace ClusterPanel.Web.Tests.Fakes;

/// <summary>The session storage of a browser's tab, with one item and without encryption.</summary>
public sealed class FakeTab : IJSRuntime, IDataProtector
{
    public string? Item { get; set; }

    public string Text => Encoding.UTF8.GetString(Base64Url.DecodeFromChars(Item));

    public ProtectedSessionStorage Storage => new(this, this);

    public ValueTask<TValue> InvokeAsync<TValue>(string identifier, object?[]? args) =>
        InvokeAsync<TValue>(identifier, CancellationToken.None, args);

    public ValueTask<TValue> InvokeAsync<TValue>(string identifier, CancellationToken cancellationToken, object?[]? args)
    {
        Item = identifier == "sessionStorage.getItem" ? Item : args?.ElementAtOrDefault(1) as string;
        return ValueTask.FromResult(Item is TValue value ? value : default!);
    }

    public IDataProtector CreateProtector(string purpose) => this;

    public byte[] Protect(byte[] plaintext) => plaintext;

    public byte[] Unprotect(byte[] protectedData) => protectedData;
}
