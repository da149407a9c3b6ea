using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Web.Feeds;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace ClusterPanel.Web.Components.Pages.Deployments.Log;

/// <summary>
/// Shows the log lines around the view, and empty space for the others. <c>Virtualize</c> cannot, because wrapped lines differ in height.
/// Output of hosts is text, never HTML.
/// </summary>
public sealed partial class LogView : IAsyncDisposable
{
    private const int LineHeight = 20;

    // Three times what the view shows. The browser lays out all of them after every change.
    private const int LastLines = 100;
    private const int LinesAround = 150;

    private ElementReference _scroller;
    private IJSObjectReference? _module;
    private DotNetObjectReference<LogView>? _self;
    private bool? _followed;
    private long? _revealed;
    private long _seen;
    private long _middle;
    private LogFilter? _filter;
    private (LogTail?, long?) _shown;
    private FoldedLog? _folded;
    private (LogTail? Tail, long? Marked, int Count, long Last) _foldedFrom;

    [Inject]
    public required IJSRuntime Js { get; init; }

    [Parameter, EditorRequired]
    public required LogTail Tail { get; set; }

    [Parameter, EditorRequired]
    public required LogFilter Filter { get; set; }

    /// <summary>The titles of stages by their keys.</summary>
    [Parameter, EditorRequired]
    public required IReadOnlyDictionary<string, string> Stages { get; set; }

    /// <summary>The number of the marked line, or null.</summary>
    [Parameter]
    public long? Line { get; set; }

    /// <summary>The length of the longest name of a host.</summary>
    [Parameter]
    public int HostLength { get; set; }

    [Parameter]
    public bool Wrap { get; set; }

    /// <summary>True if the view stays at the end.</summary>
    [Parameter]
    public bool Follow { get; set; }

    [Parameter]
    public EventCallback<bool> FollowChanged { get; set; }

    private IReadOnlyList<LogLine> Lines => Folded.Lines;

    // A render asks many times, and the tail can get lines between two renders.
    private FoldedLog Folded
    {
        get
        {
            var all = Tail.Lines;
            var source = (Tail, Line, all.Count, all.Count > 0 ? all[^1].Sequence : 0);
            if (_folded is null || _foldedFrom != source)
            {
                _folded = new FoldedLog(all, Line);
                _foldedFrom = source;
            }

            return _folded;
        }
    }

    private (int Start, int End) Window =>
        !Follow && IndexOf(_middle) is var middle
            ? (Math.Max(0, middle - LinesAround), Math.Min(Lines.Count, middle + LinesAround))
            : (Math.Max(0, Lines.Count - LastLines), Lines.Count);

    /// <summary>Called by the script when the user scrolls away from the end or back to it.</summary>
    [JSInvokable]
    public Task OnFollowAsync(bool follow) => FollowChanged.InvokeAsync(follow);

    /// <summary>Scrolls the line with that number to the middle of the view, after the next render.</summary>
    public void Reveal(long sequence) => (_revealed, _middle, _filter) = (sequence, sequence, null);

    /// <summary>Called by the script when the view approaches lines that are not rendered.</summary>
    [JSInvokable]
    public void OnScroll(int index)
    {
        if (Lines.Count > 0 && _revealed is null)
        {
            _middle = Lines[Math.Clamp(index, 0, Lines.Count - 1)].Sequence;
            StateHasChanged();
        }
    }

    public async ValueTask DisposeAsync()
    {
        try
        {
            if (_module is not null)
            {
                await _module.InvokeVoidAsync("stop", _scroller);
                await _module.DisposeAsync();
            }
        }
        catch (JSDisconnectedException)
        {
            // The browser has closed the page, and the script with it.
        }

        _self?.Dispose();
    }

    protected override void OnParametersSet()
    {
        var last = Lines.Count > 0 ? Lines[^1].Sequence : 0;
        if (_shown != (Tail, Line))
        {
            (_shown, _revealed) = ((Tail, Line), Line);
        }

        _seen = Follow || _revealed is not null || Tail.HasNewer ? last : _seen;
        _middle = Follow ? last : _revealed ?? _middle;
    }

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        try
        {
            if (firstRender)
            {
                _self = DotNetObjectReference.Create(this);
                var module = await Js.InvokeAsync<IJSObjectReference>("import", "./Components/Pages/Deployments/Log/LogView.razor.js");
                await module.InvokeVoidAsync("start", _scroller, _self, LineHeight);
                (_module, _filter) = (module, Filter);
            }

            if (_module is not null && _followed != Follow)
            {
                _followed = Follow;
                await _module.InvokeVoidAsync("follow", _scroller, Follow);
            }

            if (_module is not null && _revealed is { } sequence && !Tail.IsSearching && Lines.Count > 0)
            {
                await _module.InvokeVoidAsync("reveal", _scroller, Math.Min(IndexOf(sequence), Lines.Count - 1));
                // Until now, the script reported where the view was before.
                _revealed = _revealed == sequence ? null : _revealed;
            }

            // The filter may have been chosen far below the log.
            if (_module is not null && _filter != Filter)
            {
                _filter = Filter;
                await _module.InvokeVoidAsync("show", _scroller);
            }
        }
        catch (JSDisconnectedException)
        {
            // The browser has closed the page.
        }
    }

    private int IndexOf(long sequence) => Lines.Count(l => l.Sequence < sequence);

    private static string Class(LogLine line) =>
        line.Stream switch
        {
            _ when line.Message?.Code == "Engine.StepFailed" => "failed",
            LineSource.Panel => "from-panel",
            LineSource.Error => "from-error",
            _ => "",
        };

    private static string Stream(LogLine line) =>
        line.Stream switch
        {
            LineSource.Panel => T("panel"),
            LineSource.Output => "out",
            LineSource.Error => "err",
            _ => throw new ArgumentOutOfRangeException(nameof(line)),
        };
}
